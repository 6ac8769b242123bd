/** The part of `tree.ts` for the statements that define tables, indexes and sequences. */

import type { Listed, Relation, SetVariable, SortBy, Term, TypeName, Unread, Word } from './tree.ts'

/** `inh` is missing after ONLY, which changes nothing for a table without children. `u` is for UNLOGGED. */
export interface DefinedRelation extends Pick<Relation, 'schemaname' | 'relname'> {
  readonly inh?: true
  readonly relpersistence: 'p' | 'u'
}

/** It has one of these fields. */
export interface OptionValue extends Partial<Word & Listed<Word>> {
  readonly Integer?: { readonly ival?: number }
  readonly Float?: { readonly fval: string }
  readonly Boolean?: { readonly boolval: boolean }
  readonly TypeName?: TypeName
  readonly VariableSetStmt?: SetVariable
}

/** An option of a sequence or an extension, or a parameter of storage. */
export interface Option {
  readonly DefElem: {
    readonly defnamespace?: string
    readonly defname: string
    readonly arg?: OptionValue
    readonly defaction: 'DEFELEM_UNSPEC'
  }
}

export type Behaviour = 'DROP_RESTRICT' | 'DROP_CASCADE'

type ActionLetter = 'a' | 'r' | 'c' | 'n' | 'd'

export interface Timing {
  readonly deferrable?: true
  readonly initdeferred?: true
}

/** A constraint of a column or of a table. In a column, its timing follows as constraints of the kinds `ATTR`. */
export interface Constraint extends Timing {
  readonly contype:
    | `CONSTR_${'NULL' | 'NOTNULL' | 'DEFAULT' | 'IDENTITY' | 'GENERATED'}`
    | `CONSTR_${'CHECK' | 'PRIMARY' | 'UNIQUE' | 'FOREIGN' | 'EXCLUSION'}`
    | `CONSTR_ATTR_${'DEFERRABLE' | 'NOT_DEFERRABLE' | 'DEFERRED' | 'IMMEDIATE'}`
  readonly conname?: string
  /** Of DEFAULT, CHECK and a generated column. */
  readonly raw_expr?: Term
  /** The columns of a table's key. */
  readonly keys?: readonly Word[]
  readonly including?: readonly Word[]
  readonly nulls_not_distinct?: true
  /** The parts of EXCLUDE, each with its operator. */
  readonly exclusions?: readonly {
    readonly List: { readonly items: readonly [IndexColumn, Listed<Word>] }
  }[]
  readonly access_method?: string
  readonly where_clause?: Term
  /** USING INDEX. */
  readonly indexname?: string
  /** Of an identity or an index. */
  readonly options?: readonly Option[]
  /** ALWAYS or BY DEFAULT. */
  readonly generated_when?: 'a' | 'd'
  /** STORED or VIRTUAL. */
  readonly generated_kind?: 's' | 'v'
  readonly fk_attrs?: readonly Word[]
  readonly pktable?: Relation
  readonly pk_attrs?: readonly Word[]
  /** SIMPLE or FULL. */
  readonly fk_matchtype?: 's' | 'f'
  readonly fk_upd_action?: ActionLetter
  readonly fk_del_action?: ActionLetter
  readonly fk_del_set_cols?: readonly Word[]
  readonly is_enforced?: true
  readonly initially_valid?: true
  /** NOT VALID. */
  readonly skip_validation?: true
}

export interface ColumnType {
  readonly typeName: TypeName
  readonly collClause?: { readonly collname: readonly Word[] }
}

export interface ConstrainedType extends ColumnType {
  readonly constraints?: readonly { readonly Constraint: Constraint }[]
}

export interface ColumnDefinition extends ConstrainedType {
  readonly colname: string
  readonly is_local: true
}

export type TableElement =
  | { readonly ColumnDef: ColumnDefinition }
  | { readonly Constraint: Constraint }

export interface CreateTable {
  readonly relation: DefinedRelation
  readonly tableElts?: readonly TableElement[]
  readonly partspec?: { readonly Unread: Unread }
  readonly options?: readonly Option[]
  readonly oncommit: 'ONCOMMIT_NOOP'
  readonly if_not_exists?: true
}

/** A column or an expression of an index. */
export interface IndexColumn {
  readonly IndexElem: {
    readonly name?: string
    readonly expr?: Term
    readonly collation?: readonly Word[]
    readonly opclass?: readonly Word[]
    readonly opclassopts?: readonly Option[]
    readonly ordering: SortBy['sortby_dir']
    readonly nulls_ordering: SortBy['sortby_nulls']
  }
}

export interface CreateIndex {
  readonly idxname?: string
  readonly relation: DefinedRelation
  readonly accessMethod: string
  readonly indexParams: readonly IndexColumn[]
  readonly indexIncludingParams?: readonly IndexColumn[]
  readonly options?: readonly Option[]
  readonly whereClause?: Term
  readonly unique?: true
  readonly nulls_not_distinct?: true
  readonly concurrent?: true
  readonly if_not_exists?: true
}

export interface CreateTrigger extends Timing {
  readonly replace?: true
  readonly isconstraint?: true
  readonly trigname: string
  /** Missing for AFTER. */
  readonly timing?: number
  readonly events: number
  /** Of UPDATE OF. */
  readonly columns?: readonly Word[]
  readonly relation: Relation
  readonly transitionRels?: readonly object[]
  readonly row?: true
  readonly whenClause?: Term
  readonly funcname: readonly Word[]
  readonly args?: readonly Word[]
}

export interface Role {
  readonly roletype: `ROLESPEC_${'CSTRING' | 'CURRENT_USER'}`
  readonly rolename?: string
}

interface OfPart {
  /** Of a column, a constraint or a trigger. */
  readonly name: string
}

/** The actions of ALTER TABLE. */
export interface Alterations {
  readonly AT_AddColumn: { readonly def: { readonly ColumnDef: ColumnDefinition } }
  readonly AT_DropColumn: OfPart
  /** `raw_default` is USING. */
  readonly AT_AlterColumnType: OfPart & {
    readonly def: { readonly ColumnDef: ColumnType & { readonly raw_default?: Term } }
  }
  readonly AT_ColumnDefault: OfPart & { readonly def?: Term }
  readonly AT_SetNotNull: OfPart
  readonly AT_DropNotNull: OfPart
  readonly AT_AddIdentity: OfPart & { readonly def: { readonly Constraint: Constraint } }
  readonly AT_SetIdentity: OfPart & { readonly def: Listed<Option> }
  readonly AT_DropIdentity: OfPart
  readonly AT_AddConstraint: { readonly def: { readonly Constraint: Constraint } }
  readonly AT_AlterConstraint: {
    readonly def: {
      readonly ATAlterConstraint: Timing & {
        readonly conname: string
        readonly is_enforced: true
        readonly alterDeferrability: true
      }
    }
  }
  readonly AT_ValidateConstraint: OfPart
  readonly AT_DropConstraint: OfPart
  readonly AT_DropExpression: OfPart
  readonly AT_EnableTrig: OfPart
  readonly AT_EnableAlwaysTrig: OfPart
  readonly AT_EnableReplicaTrig: OfPart
  readonly AT_DisableTrig: OfPart
  readonly AT_EnableTrigUser: object
  readonly AT_DisableTrigUser: object
  readonly AT_SetLogged: object
  readonly AT_SetUnLogged: object
  readonly AT_EnableRowSecurity: object
  readonly AT_DisableRowSecurity: object
  readonly AT_ForceRowSecurity: object
  readonly AT_NoForceRowSecurity: object
  readonly AT_ChangeOwner: { readonly newowner: Role }
  readonly AT_SetRelOptions: { readonly def: Listed<Option> }
  readonly AT_ResetRelOptions: { readonly def: Listed<Option> }
  readonly AT_SetStatistics: OfPart & { readonly def: OptionValue }
  readonly AT_SetStorage: OfPart & { readonly def: Word }
  readonly AT_SetCompression: OfPart & { readonly def: Word }
  readonly AT_ReplicaIdentity: {
    readonly def: { readonly ReplicaIdentityStmt: { readonly identity_type: 'd' | 'f' | 'n' } }
  }
}

export type Alteration<Kind extends keyof Alterations = keyof Alterations> = {
  [Each in Kind]: Alterations[Each] & {
    readonly subtype: Each
    readonly behavior?: Behaviour
    /** IF EXISTS, or IF NOT EXISTS. */
    readonly missing_ok?: true
  }
}[Kind]

export type RelationType = `OBJECT_${'TABLE' | 'INDEX' | 'SEQUENCE'}`

/** What an ALTER is about. */
export interface Altered {
  readonly relation: DefinedRelation
  readonly missing_ok?: true
}

export interface RenameRelation extends Altered {
  readonly renameType: RelationType | 'OBJECT_COLUMN' | 'OBJECT_TABCONSTRAINT' | 'OBJECT_TRIGGER'
  /** The second is the JSON for none. */
  readonly relationType: 'OBJECT_TABLE' | 'OBJECT_ACCESS_METHOD'
  readonly subname?: string
  readonly newname: string
  readonly behavior: 'DROP_RESTRICT'
}

export interface RenameType extends Pick<RenameRelation, 'relationType' | 'newname' | 'behavior'> {
  readonly renameType: 'OBJECT_TYPE'
  readonly object: Listed<Word>
}

export interface MoveRelation extends Altered {
  readonly objectType: RelationType
  readonly newschema: string
}

export interface MoveType {
  readonly objectType: 'OBJECT_TYPE'
  readonly object: Listed<Word>
  readonly newschema: string
}

export type ObjectType = RelationType | `OBJECT_${'SCHEMA' | 'EXTENSION' | 'TYPE'}`

export type ObjectName = Word | Listed<Word> | { readonly TypeName: TypeName }

interface OfSequence {
  readonly sequence: DefinedRelation
  readonly options?: readonly Option[]
}

export interface Definitions {
  readonly CreateStmt: CreateTable
  readonly IndexStmt: CreateIndex
  readonly CreateTrigStmt: CreateTrigger
  /** Only for the function of a trigger in PL/pgSQL. */
  readonly CreateFunctionStmt: {
    readonly replace?: true
    readonly funcname: readonly Word[]
    readonly returnType: TypeName
    readonly options: readonly Option[]
  }
  readonly CreateSeqStmt: OfSequence & { readonly if_not_exists?: true }
  readonly AlterSeqStmt: OfSequence & { readonly missing_ok?: true }
  readonly CreateSchemaStmt: {
    readonly schemaname: string
    readonly authrole?: Role
    readonly if_not_exists?: true
  }
  readonly CreateExtensionStmt: {
    readonly extname: string
    readonly options?: readonly Option[]
    readonly if_not_exists?: true
  }
  readonly AlterTableStmt: Altered & {
    readonly objtype: RelationType
    readonly cmds: readonly { readonly AlterTableCmd: Alteration }[]
  }
  readonly RenameStmt: RenameRelation | RenameType
  readonly AlterObjectSchemaStmt: MoveRelation | MoveType
  readonly CreateDomainStmt: ConstrainedType & { readonly domainname: readonly Word[] }
  readonly CreateEnumStmt: { readonly typeName: readonly Word[]; readonly vals?: readonly Word[] }
  /** ADD VALUE, or with `oldVal` RENAME VALUE. */
  readonly AlterEnumStmt: {
    readonly typeName: readonly Word[]
    readonly oldVal?: string
    readonly newVal: string
    readonly newValNeighbor?: string
    readonly newValIsAfter?: true
    readonly skipIfNewValExists?: true
  }
  readonly DropStmt: {
    readonly objects: readonly ObjectName[]
    readonly removeType: ObjectType | 'OBJECT_TRIGGER'
    readonly behavior: Behaviour
    readonly missing_ok?: true
    readonly concurrent?: true
  }
  readonly TruncateStmt: {
    readonly relations: readonly { readonly RangeVar: DefinedRelation }[]
    readonly restart_seqs?: true
    readonly behavior: Behaviour
  }
  readonly CommentStmt: {
    readonly objtype: ObjectType | 'OBJECT_COLUMN' | 'OBJECT_TABCONSTRAINT'
    readonly object: ObjectName
    readonly comment?: string
  }
  readonly DoStmt: { readonly args: readonly Option[] }
}
