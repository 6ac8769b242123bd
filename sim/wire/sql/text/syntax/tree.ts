/** The trees of SQL statements: those of PostgreSQL's parser in the JSON of libpg-query 18, without positions. */

import type { Definitions, IndexColumn } from './definition-tree.ts'
import type { TemporaryFunctionTree } from './temporary-functions.ts'

// The parser accepts only what these types can express, and the server executes every field of them. So no clause is ever ignored.

/** A name or a word. */
export interface Word {
  readonly String: { readonly sval: string }
}

export interface Listed<Item> {
  readonly List: { readonly items: readonly Item[] }
}

/** A literal. The JSON leaves out 0 and false. Whole numbers beyond 32 bits are `fval`. */
export interface Literal {
  readonly isnull?: true
  readonly ival?: { readonly ival?: number }
  readonly fval?: { readonly fval: string }
  readonly sval?: { readonly sval?: string }
  readonly boolval?: { readonly boolval?: boolean }
}

export interface TypeName {
  readonly names: readonly Word[]
  /** Its length or precision; for `interval '1' second`, the mask of its fields. */
  readonly typmods?: readonly Term[]
  readonly typemod: -1
  /** `[]` after the name. PostgreSQL ignores their number and their sizes. */
  readonly arrayBounds?: readonly { readonly Integer: { readonly ival?: number } }[]
}

export type Operation = { readonly name: readonly Word[] } & (
  | { readonly kind: 'AEXPR_OP'; readonly lexpr?: Term; readonly rexpr: Term }
  | {
      readonly kind:
        | 'AEXPR_DISTINCT'
        | 'AEXPR_NOT_DISTINCT'
        | 'AEXPR_NULLIF'
        | 'AEXPR_LIKE'
        | 'AEXPR_ILIKE'
        | 'AEXPR_OP_ANY'
        | 'AEXPR_OP_ALL'
      readonly lexpr: Term
      readonly rexpr: Term
    }
  | {
      readonly kind: 'AEXPR_IN' | 'AEXPR_BETWEEN' | 'AEXPR_NOT_BETWEEN'
      readonly lexpr: Term
      readonly rexpr: Listed<Term>
    }
)

export interface FunctionCall {
  readonly funcname: readonly Word[]
  readonly args?: readonly (Term | { readonly NamedArgExpr: NamedArgument })[]
  /** `count(*)`. */
  readonly agg_star?: true
  readonly agg_distinct?: true
  readonly agg_order?: readonly { readonly SortBy: SortBy }[]
  readonly agg_filter?: Term
  readonly over?: WindowDefinition
  /** `COERCE_SQL_SYNTAX` for EXTRACT and AT TIME ZONE. */
  readonly funcformat: 'COERCE_EXPLICIT_CALL' | 'COERCE_SQL_SYNTAX'
}

export interface WindowDefinition {
  readonly partitionClause?: readonly Term[]
  readonly orderClause?: readonly { readonly SortBy: SortBy }[]
  /** The default frame. */
  readonly frameOptions: 1058
}

interface NamedArgument {
  readonly arg: Term
  readonly name: string
  readonly argnumber: -1
}

/** A SELECT within an expression: EXISTS, one value, or `x IN (SELECT …)`. */
export type Subquery = { readonly subselect: { readonly SelectStmt: Select } } & (
  | { readonly subLinkType: 'EXISTS_SUBLINK' | 'EXPR_SUBLINK' | 'ARRAY_SUBLINK' }
  | {
      readonly subLinkType: 'ANY_SUBLINK' | 'ALL_SUBLINK'
      readonly testexpr: Term
      readonly operName?: readonly Word[]
    }
)

export interface Case {
  readonly arg?: Term
  readonly args: readonly { readonly CaseWhen: { readonly expr: Term; readonly result: Term } }[]
  readonly defresult?: Term
}

/** Only in the SQL of `tables`: an expression of a definition that the parser cannot read. To plan it ends the run. */
export interface Unread {
  readonly what: string
  readonly mayBeMistake: boolean
  /** Its words, among which are its columns. */
  readonly names: readonly string[]
}

/** The kinds of expressions. */
export interface Terms {
  readonly A_Const: Literal
  readonly ParamRef: { readonly number: number }
  /** Up to three names; only the last may be a star. */
  readonly ColumnRef: { readonly fields: readonly (Word | { readonly A_Star: object })[] }
  readonly TypeCast: { readonly arg: Term; readonly typeName: TypeName }
  readonly A_Expr: Operation
  readonly BoolExpr: {
    readonly boolop: 'AND_EXPR' | 'OR_EXPR' | 'NOT_EXPR'
    readonly args: readonly Term[]
  }
  readonly NullTest: { readonly arg: Term; readonly nulltesttype: 'IS_NULL' | 'IS_NOT_NULL' }
  readonly BooleanTest: {
    readonly arg: Term
    readonly booltesttype: 'IS_TRUE' | 'IS_NOT_TRUE' | 'IS_FALSE' | 'IS_NOT_FALSE'
  }
  readonly FuncCall: FunctionCall
  readonly SQLValueFunction: {
    /** The keyword, with `_N` if it has a precision. */
    readonly op: `SVFOP_${string}`
    /** The precision; -1 for none. */
    readonly typmod?: number
  }
  readonly A_ArrayExpr: { readonly elements?: readonly Term[] }
  /** A subscript, or one or all fields of a row. */
  readonly A_Indirection: {
    readonly arg: Term
    readonly indirection: readonly [
      { readonly A_Indices: { readonly uidx: Term } } | Word | { readonly A_Star: object },
    ]
  }
  readonly RowExpr: {
    readonly args: readonly Term[]
    readonly row_format: 'COERCE_IMPLICIT_CAST' | 'COERCE_EXPLICIT_CALL'
  }
  readonly CoalesceExpr: { readonly args: readonly Term[] }
  readonly MinMaxExpr: { readonly op: 'IS_GREATEST' | 'IS_LEAST'; readonly args: readonly Term[] }
  readonly CaseExpr: Case
  readonly SubLink: Subquery
  /** DEFAULT. */
  readonly SetToDefault: object
  readonly Unread: Unread
}

/** An object with exactly one of these fields. */
type OneOf<Kinds> = { [Kind in keyof Kinds]: Pick<Kinds, Kind> }[keyof Kinds]

/** An expression. */
export type Term = OneOf<Terms>

export interface Relation {
  readonly schemaname?: string
  readonly relname: string
  readonly inh: true
  readonly relpersistence: 'p'
  readonly alias?: { readonly aliasname: string }
}

export interface Alias {
  readonly aliasname: string
  readonly colnames?: readonly Word[]
}

/** A call in FROM. The second item would define its columns. */
export interface FunctionSource {
  readonly functions: readonly [
    { readonly List: { readonly items: readonly [Pick<Terms, 'FuncCall'>, object] } },
  ]
  readonly lateral?: true
  readonly ordinality?: true
  /** The columns of a function that returns records. */
  readonly coldeflist?: readonly {
    readonly ColumnDef: {
      readonly colname: string
      readonly typeName: TypeName
      readonly is_local: true
    }
  }[]
  readonly alias?: Alias
}

export interface QuerySource {
  readonly subquery: { readonly SelectStmt: Select }
  readonly lateral?: true
  readonly alias?: Alias
}

export interface JoinTree {
  readonly jointype: 'JOIN_INNER' | 'JOIN_LEFT' | 'JOIN_RIGHT'
  readonly larg: From
  readonly rarg: From
  readonly quals?: Term
  readonly usingClause?: readonly Word[]
}

/** An entry of FROM or USING. */
export type From =
  | { readonly RangeVar: Relation }
  | { readonly RangeFunction: FunctionSource }
  | { readonly RangeSubselect: QuerySource }
  | { readonly JoinExpr: JoinTree }

/** An entry of the list of a SELECT, or of RETURNING. */
export interface Output {
  readonly ResTarget: { readonly name?: string; readonly val: Term }
}

/** `column = value`. */
export interface Assignment {
  readonly ResTarget: { readonly name: string; readonly val: Term }
}

export interface With {
  readonly ctes: readonly {
    readonly CommonTableExpr: {
      readonly ctename: string
      readonly aliascolnames?: readonly Word[]
      readonly ctematerialized: 'CTEMaterializeDefault' | 'CTEMaterializeAlways'
      readonly ctequery: DataStatement
    }
  }[]
}

export interface SortBy {
  readonly node: Term
  readonly sortby_dir: 'SORTBY_DEFAULT' | 'SORTBY_ASC' | 'SORTBY_DESC'
  readonly sortby_nulls: 'SORTBY_NULLS_DEFAULT' | 'SORTBY_NULLS_FIRST' | 'SORTBY_NULLS_LAST'
}

export interface Locking {
  readonly strength: 'LCS_FORUPDATE' | 'LCS_FORNOKEYUPDATE' | 'LCS_FORSHARE' | 'LCS_FORKEYSHARE'
  readonly lockedRels?: readonly { readonly RangeVar: Relation }[]
  readonly waitPolicy: 'LockWaitBlock' | 'LockWaitSkip' | 'LockWaitError'
}

/** A SELECT, or VALUES, or a set operation on two of these. */
export interface Select {
  readonly op: 'SETOP_NONE' | 'SETOP_UNION' | 'SETOP_INTERSECT' | 'SETOP_EXCEPT'
  readonly all?: true
  readonly larg?: Select
  readonly rarg?: Select
  readonly valuesLists?: readonly Listed<Term>[]
  readonly withClause?: With
  /** One empty object for DISTINCT without ON. */
  readonly distinctClause?: readonly (Term | object)[]
  readonly targetList?: readonly Output[]
  readonly fromClause?: readonly From[]
  readonly whereClause?: Term
  readonly groupClause?: readonly Term[]
  readonly havingClause?: Term
  readonly limitOption: 'LIMIT_OPTION_DEFAULT' | 'LIMIT_OPTION_COUNT'
  readonly sortClause?: readonly { readonly SortBy: SortBy }[]
  readonly limitCount?: Term
  readonly limitOffset?: Term
  readonly lockingClause?: readonly { readonly LockingClause: Locking }[]
}

export interface OnConflict {
  readonly action: 'ONCONFLICT_NOTHING' | 'ONCONFLICT_UPDATE'
  readonly infer?: {
    readonly indexElems?: readonly IndexColumn[]
    readonly whereClause?: Term
    readonly conname?: string
  }
  readonly targetList?: readonly Assignment[]
  readonly whereClause?: Term
}

/** What INSERT, UPDATE and DELETE have in common. */
export interface Modification {
  readonly withClause?: With
  readonly relation: Relation
  readonly returningClause?: { readonly exprs: readonly Output[] }
}

export interface Insert extends Modification {
  readonly cols?: readonly { readonly ResTarget: { readonly name: string } }[]
  /** Missing for DEFAULT VALUES. */
  readonly selectStmt?: { readonly SelectStmt: Select }
  readonly onConflictClause?: OnConflict
  readonly override: 'OVERRIDING_NOT_SET' | 'OVERRIDING_SYSTEM_VALUE'
}

export interface Update extends Modification {
  readonly targetList: readonly Assignment[]
  readonly fromClause?: readonly From[]
  readonly whereClause?: Term
}

export interface Delete extends Modification {
  readonly usingClause?: readonly From[]
  readonly whereClause?: Term
}

interface DataStatements {
  readonly SelectStmt: Select
  readonly InsertStmt: Insert
  readonly UpdateStmt: Update
  readonly DeleteStmt: Delete
}

/** A statement that reads or changes rows. */
export type DataStatement = OneOf<DataStatements>

/** `ISOLATION LEVEL …`, `READ ONLY` or `READ WRITE`. */
export interface TransactionMode {
  readonly DefElem: {
    readonly defname: 'transaction_isolation' | 'transaction_read_only'
    readonly arg: { readonly A_Const: Literal }
    readonly defaction: 'DEFELEM_UNSPEC'
  }
}

export interface TransactionControl {
  readonly kind:
    | 'TRANS_STMT_BEGIN'
    | 'TRANS_STMT_START'
    | 'TRANS_STMT_COMMIT'
    | 'TRANS_STMT_ROLLBACK'
    | 'TRANS_STMT_SAVEPOINT'
    | 'TRANS_STMT_RELEASE'
    | 'TRANS_STMT_ROLLBACK_TO'
  readonly options?: readonly TransactionMode[]
  readonly savepoint_name?: string
}

/** A constant, or an interval for the time zone. */
export type SettingValue =
  | { readonly A_Const: Literal }
  | {
      readonly TypeCast: {
        readonly arg: { readonly A_Const: Literal }
        readonly typeName: TypeName
      }
    }

/** SET and RESET. */
export type SetVariable = { readonly is_local?: true; readonly jumble_args?: true } & (
  | {
      readonly kind: 'VAR_SET_VALUE'
      readonly name: string
      readonly args: readonly SettingValue[]
    }
  | { readonly kind: 'VAR_SET_DEFAULT' | 'VAR_RESET'; readonly name: string }
  | { readonly kind: 'VAR_RESET_ALL' }
  | {
      readonly kind: 'VAR_SET_MULTI'
      readonly name: 'TRANSACTION' | 'SESSION CHARACTERISTICS'
      readonly args: readonly TransactionMode[]
    }
)

/** The kinds of statements that are not about rows. */
export interface Commands extends Definitions {
  readonly LockStmt: {
    readonly relations: readonly { readonly RangeVar: Relation }[]
    /** From 1 for ACCESS SHARE to 8 for ACCESS EXCLUSIVE. */
    readonly mode: number
    readonly nowait?: true
  }
  readonly TransactionStmt: TransactionControl
  readonly VariableSetStmt: SetVariable
  readonly VariableShowStmt: { readonly name: string }
  readonly DiscardStmt: { readonly target: 'DISCARD_ALL' }
  readonly ListenStmt: { readonly conditionname: string }
  /** Without a name for `UNLISTEN *`. */
  readonly UnlistenStmt: { readonly conditionname?: string }
  readonly NotifyStmt: { readonly conditionname: string; readonly payload?: string }
}

/** A statement. */
export type Tree = DataStatement | OneOf<Commands> | TemporaryFunctionTree
