// Package admin has the small commands for the operator of a library: status, move, import and cluster secret.
package admin
