// Package store is the core of the catalog: transactions, users, files, folders, shares, the trash, progress, events, and the
// grouping of files into works. These call each other inside one transaction, so they are one package. It calls the packages
// progress, plays and entries, and the other parts build on it. The rules in the comment of package catalog apply to all of them.
//
// tx.go runs transactions. view.go says what a person sees, and view_child.go what a child sees. Most other files hold
// the methods for one or two tables.
//
// # How the caches stay current
//
// No write updates a cache. It leaves a signal instead, and each cache checks its signals before each use:
//
//	library_changes  the changed files and folders of an owner; triggers write it (changes.go)
//	work_changes     the changed works of an owner; triggers write it
//	events           what a user's apps are told: also positions, titles, lists, and changes in shared folders (events.go)
//	work_revisions   a number that rises when an owner's files are grouped or get details (Tx.RaiseWorksRevision)
//	DB.Changed       a channel that is closed at each commit
//
// The first four are tables, so a transaction sees them in the same state as the rows that they are about.
//
//	cache         is in                            follows
//	owner's trees store/folder_tree_cache.go       library_changes
//	child's trees store/view_file_tree.go          library_changes, work_changes, the child's limits, the shares
//	search        browse/search_index.go           library_changes, events
//	works         workstore/list_index.go          work_changes
//	seen works    workstore/list_seen.go           work_changes, the trees, the shares
//	items         workstore/items_index.go         library_changes, work_changes, the trees, the shares
//	people        workstore/items_people.go        the seen works, work_changes
//	collections   workstore/items_collections.go   the seen works
//	lists         liststore/contents.go            events, work_changes, work_revisions
//	keeps         keeps/active.go                  events, work_revisions, the lists, the state of the channels
//	recent reads  store/recent_reads.go            DB.Changed
//
// The last three read everything again after a change. The others read only the changed rows, unless these are too many. No cache
// may keep what a write transaction has read (Tx.Writes), because that may be undone. Each must also serve a transaction that began
// before its last update. They differ in how: the trees keep earlier versions, the items go back, and the search asks the database.
//
// Cached holds all but the recent reads by user. Package open preloads them, and drops those of idle users.
// TestCachesFollowChanges compares all of them with the tables, so a new cache needs a question there.
// Only the number of a large channel's files may be outdated, while it is being scanned (channels/counts.go).
package store
