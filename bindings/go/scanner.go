package patroni

import "database/sql/driver"

// scanningRows is for drivers that assign values to variables themselves, as pgx does for slices.
type scanningRows struct {
	*rows
	scanner driver.RowsColumnScanner
}

func withScanner(r *rows) driver.Rows {
	if scanner, isScanner := r.Rows.(driver.RowsColumnScanner); isScanner {
		return &scanningRows{r, scanner}
	}
	return r
}

func (r *scanningRows) NextRow() error { return r.check(r.scanner.NextRow()) }

func (r *scanningRows) ScanColumn(scan driver.ScanContext, column int, variable any) error {
	return r.scanner.ScanColumn(scan, column, variable)
}
