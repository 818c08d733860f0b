//go:build !unix

package disk

// KeepOwner does nothing here, because new files inherit their directory's permissions.
func KeepOwner(dir, sample string) (restore func() error) { return func() error { return nil } }
