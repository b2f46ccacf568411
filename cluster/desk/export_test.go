// SPDX-License-Identifier: Apache-2.0

package desk

import "reflect"

// Records that tests tell apart.
type (
	Erasing   = erasing
	FAQBefore = faqBefore
)

// Texts calls f for every text field of every record, with its table and field name. f may modify
// the text. An empty list first gets one element, and an empty table one record that refers to chat
// and ticket.
func Texts(tx Tx, chat, ticket uint64, now Time, f func(r any, field string, text *string)) error {
	m := loadMeta(tx)
	for _, info := range Tables() {
		if info.Table == metaTable {
			continue
		}

		var rows [][]byte
		for _, data := range tx.Scan(info.Table, Range{}) {
			rows = append(rows, append([]byte(nil), data...))
		}

		if len(rows) == 0 {
			rows = [][]byte{nil}
		}

		for _, data := range rows {
			r, _ := reflect.TypeAssert[record](reflect.New(structTypes()[info.Table]))
			if data == nil {
				number(reflect.ValueOf(r).Elem(), map[string]uint64{"Chat": chat, "Ticket": ticket}, now)
			} else if err := decode(data, r); err != nil {
				return err
			}

			had := string(r.key())
			entries := indexEntries(r)
			changed := false
			texts(reflect.ValueOf(r).Elem(), "", func(field string, text *string) {
				was := *text
				f(r, string(info.Table)+field, text)
				changed = changed || *text != was
			})

			if _, taken := tx.Get(info.Table, string(r.key())); !changed || (taken && string(r.key()) != had) {
				continue
			}
			if data != nil {
				m.Sum.subtract(rowHash(info.Table, had, data))
				tx.Delete(info.Table, had, entries)
			}

			data = encode(nil, r)
			m.Sum.add(rowHash(info.Table, string(r.key()), data))
			tx.Put(info.Table, string(r.key()), data, nil, indexEntries(r))
		}
	}

	tx.Put(metaTable, string(m.key()), encode(nil, m), nil, nil)
	return nil
}

// number fills in the numbers and times of a synthetic record.
func number(v reflect.Value, known map[string]uint64, now Time) {
	for i := range v.NumField() {
		switch f := v.Field(i); {
		case !f.CanSet():
		case f.Type() == reflect.TypeFor[Time]():
			f.SetInt(int64(now))
		case f.Kind() == reflect.Uint64:
			f.SetUint(max(known[v.Type().Field(i).Name], 1))
		}
	}
}

// texts calls f for each plain string within a value. Enum types are skipped.
func texts(v reflect.Value, field string, f func(field string, text *string)) {
	switch v.Kind() {
	case reflect.String:
		if v.Type() == reflect.TypeFor[string]() {
			f(field, v.Addr().Interface().(*string))
		}
	case reflect.Struct:
		for i := range v.NumField() {
			texts(v.Field(i), field+"."+v.Type().Field(i).Name, f)
		}
	case reflect.Slice:
		if v.Type().Elem().Kind() == reflect.Uint8 {
			text := string(v.Bytes())
			f(field, &text)
			v.SetBytes([]byte(text))
			return
		}

		if v.Len() > 0 {
			for i := range v.Len() {
				texts(v.Index(i), field, f)
			}
			return
		}

		one := reflect.New(v.Type().Elem()).Elem()
		empty := true
		texts(one, field, func(field string, text *string) {
			f(field, text)
			empty = empty && *text == ""
		})

		if !empty {
			v.Set(reflect.Append(v, one))
		}
	}
}

// Rewind stores an earlier feature level, and clears the fields of later ones. It spares the audit log,
// whose entries are chained by their hashes.
func Rewind(tx Tx, level uint64) {
	Rewrite(tx, func(_ Table, r any) bool {
		if _, chained := r.(*AuditEntry); !chained {
			dropLater(r, level)
		}
		return true
	})

	s := &state{tx: tx, meta: loadMeta(tx)}
	s.meta.Level = level
	dropLater(s.meta, level)
	s.finish()
}

// Rewrite calls f for every record. It stores the record as f leaves it, or deletes it if f returns
// false. No rule runs.
func Rewrite(tx Tx, f func(table Table, r any) (keep bool)) {
	s := &state{tx: tx, meta: loadMeta(tx)}

	var all []record
	for _, kind := range recordTypes {
		for _, data := range tx.Scan(kind.zero.table(), Range{}) {
			if r := newRecordLike(kind.zero); r.table() != metaTable && decodeRecord(tx, data, r) {
				all = append(all, r)
			}
		}
	}

	for _, r := range all { // first, because f may change keys
		remove(s, r)
	}
	for _, r := range all {
		if f(r.table(), r) {
			add(s, r)
		}
	}
	s.finish()
}

// Insert stores new records. No rule runs.
func Insert(tx Tx, records ...any) {
	s := &state{tx: tx, meta: loadMeta(tx)}
	for _, r := range records {
		add(s, r.(record))
	}
	s.finish()
}

// AppendAudit adds an entry to the audit log.
func AppendAudit(tx Tx, e AuditEntry) {
	s := &state{tx: tx, meta: loadMeta(tx)}
	s.now = s.meta.Last
	s.appendAudit(e)
	s.finish()
}
