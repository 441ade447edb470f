package teleplay

// Share lets other people see a folder and everything below it.
type Share struct {
	Member int32 // id of the user who may see the folder; 0 = everybody who may use the library
	CanAdd bool  // true = the member may add files and folders, which then belong to the owner of the folder
}

// Access says what a user may do in a folder.
type Access string

const (
	AccessOwner Access = "owner" // the folder belongs to the user
	AccessAdd   Access = "add"   // the user may see the folder, and add files and folders
	AccessView  Access = "view"  // the user may only see the folder
)

// ErrOwnerOnly is the error for a member who wants to change a shared file or folder.
var ErrOwnerOnly = Fail(ErrDenied, "", "This belongs to somebody else and is only shared with you. Ask its owner to do this.")

// ErrViewOnly is the error for a member who wants to add something to a folder without Share.CanAdd.
var ErrViewOnly = Fail(ErrDenied, "", "You may only view this shared folder. Ask its owner to let you add to it.")
