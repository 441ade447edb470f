package teleplay

import "time"

// Link is a public link to one file, or to all files in one folder and its subfolders. Its URL
// contains a token. Until the link expires, anybody with the URL can read these files without a
// login, but needs the link's password if it has one.
type Link struct {
	ID     int32
	User   int32
	File   int32 // id of the file that the link opens; 0 = the link is for a folder
	Folder int32 // id of the folder that the link opens; 0 = the link is for a file
	// Salt is a part of what the link's token is computed from. The other part is a secret that is
	// not in the catalog. So the owner can see the link's URL again, but a stolen database shows no
	// URL.
	Salt     []byte
	Hash     []byte // SHA-256 of the link's token
	Password string // hash of the password that opens the link; "" = the link has no password
	Shared   bool   // true if apps show this link with its file; such a link never has a password
	Name     string // name of the file or folder; set only in a list of links
	Created  time.Time
	Expires  time.Time
}

// LinkChange has what the owner may change about a public link. A nil field leaves the value
// unchanged.
type LinkChange struct {
	Password *string // hash of the link's new password; "" removes the password
	Expires  *time.Time
}
