// Package teleplay defines the types and errors that all packages of TelePlay share.
// docs/ARCHITECTURE.md describes the whole system.
//
// This package depends on no other module. So packages that use it, like package bot, do not depend
// on gotd, the Telegram client library, whose types take minutes to compile.
package teleplay

// Protocol is the number of the rules by which nodes work together. Nodes with different numbers refuse each other. A node
// that names no number has 0.
//
// Raise it with each change after which two versions would misunderstand each other, and add a migration whose name ends in
// "_protocol_" and the new number, even an empty one. Only a migration stops a standby with the former number from leading
// with PostgreSQL.
//
// What nodes need to notice the difference never changes: the label and the keys of gossip, a node's meta, the leader's
// report, the path /peer/v1, the refusal, and the calls pulse, status, drain and removed. A node that did not see a
// leader would lead too.
const Protocol = 4
