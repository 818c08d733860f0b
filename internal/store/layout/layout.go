// Package layout names the entries of a data directory, so that each store and the backups agree on them. Existing directories and
// backups have these names, so they can't change.
package layout

// The entries of package journal.
const (
	Journals      = "journals"
	JournalSuffix = ".jsonl"
	Quarantine    = "quarantine"
	Served        = "served.json"
	Lock          = "lock"
)

// The folder of package register, and the entries in it.
const (
	Classes        = "classes"
	ClassSuffix    = ".class"
	ClassClock     = "clock"
	DamagedClasses = "damaged"
)

// The folder of package records, and the files in it.
const (
	Records = "records"
	// RecordPrefix keeps a key from becoming a name that Windows reserves, such as "con".
	RecordPrefix = "r-"
)

// Links is the folder of package moment.
const Links = "links"

// The folders of package transfer. Backups leave them out.
const (
	// Damaged has the files that a restore has replaced.
	Damaged = "damaged"
	// MissingFolders has an empty file for each store's folder that was lost, and hasn't been restored.
	MissingFolders = "missing-folders"
)
