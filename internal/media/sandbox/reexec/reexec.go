// Package reexec is the child of package sandbox. Each program that contains it, also a test, can be started under the name
// Name with the path and the arguments of another program. It then confines itself and becomes that program.
//
// This happens while Go initialises packages, so that no main function must remember it, and so that the child skips the slow
// initialisers of other packages. Go takes a package as soon as its imports are ready, so this one imports only os and syscall.
package reexec

// Name is the child's first argument. Its file 3 is a Landlock ruleset, and it writes to file 4 why it has failed.
const Name = "teleplay-sandbox"
