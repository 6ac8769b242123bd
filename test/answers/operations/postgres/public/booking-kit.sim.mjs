// Faulty: the foreign key of the new items takes a shared lock on the booking. Two jobs hold it
// and both ask for FOR UPDATE, so they deadlock although the ids are sorted. The data stays right.
// After github.com/Shelf-nu/shelf.nu/pull/2974
import { rows, transaction } from '../db.mjs'

export const locksim = {
  tables: `CREATE TABLE bookings (id int PRIMARY KEY, items int NOT NULL DEFAULT 0);
    CREATE TABLE items (booking int REFERENCES bookings, asset int, PRIMARY KEY (booking, asset));
    INSERT INTO bookings (id) VALUES (1), (2), (3)`,
}
export const job = (n) =>
  transaction(async (tx) => {
    const ids = n % 2 ? [1, 2] : [2, 3]
    await tx.query(
      'INSERT INTO items SELECT id, $2::int FROM bookings WHERE id = ANY($1::int[]) ORDER BY id',
      [ids, n],
    )
    await tx.query('SELECT id FROM bookings WHERE id = ANY($1::int[]) ORDER BY id FOR UPDATE', [
      ids,
    ])
    await tx.query(
      'UPDATE bookings b SET items = (SELECT count(*) FROM items i WHERE i.booking = b.id) WHERE id = ANY($1::int[])',
      [ids],
    )
  })
export const invariant = async () =>
  (
    await rows(
      'SELECT id FROM bookings b WHERE b.items <> (SELECT count(*) FROM items i WHERE i.booking = b.id)',
    )
  ).length === 0
