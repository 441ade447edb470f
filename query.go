package teleplay

// FileQuery selects one page of the files that a user may see, without those in the trash. The zero
// value selects the 20 files that were added last, newest first.
type FileQuery struct {
	Folder *int32   // select only files directly in the folder with this id; 0 = the root folder, nil = files in all folders
	Kind   FileKind // select only files of this kind, for example Video; "" = all kinds
	Search string   // select only files for which each of these words is in the name of the file or of a folder above it; "" = all files
	Sort   string   // order of the files: created_at (the default), name, size, duration, watched_at or taken_at
	Asc    bool     // true = the files with the lowest value or the oldest time come first
	// Page is the number of the page, counted from 1. PerPage is the number of files on a page, at
	// most 100; 0 = 20.
	Page, PerPage int
	// Cursor is the FileList.NextCursor of the previous page; "" = Page selects the page. With a
	// Cursor, Page, Sort and Asc are ignored, and no file is repeated or left out when other files
	// are added or removed between two pages.
	Cursor       string
	IDsOnly      bool // true = the FileList contains only the ids of the selected files, at most 10,000, instead of one page of Files
	WithoutTotal bool // true = the caller ignores FileList.Total, so the files need not be counted

	Recursive     bool   // true = also select the files in all folders below Folder
	Marks                // select only files with these marks of the user; nil = with and without the mark
	MinSize       int64  // in bytes
	MaxSize       *int64 // in bytes; nil = any size
	HideSubtitles bool   // true = leave out subtitle files that belong to a video in their folder
	HideEpisodes  bool   // true = leave out the series that the files directly in Folder form, or all files if Folder is nil
}

// FileList is the page of files that a FileQuery selects.
type FileList struct {
	Files         []File
	IDs           []int32
	Total         int // number of selected files on all pages together
	Page, PerPage int
	NextCursor    string // cursor of the next page of files; "" = this is the last page
}

// FolderQuery selects one page of a folder's contents. The subfolders come first, then the files.
type FolderQuery struct {
	PerPage int    // maximum number of folders and files together on a page, from 1 to 5,000; 0 = 5,000
	Cursor  string // FolderView.NextCursor of the previous page; "" = the first page
}

// FolderView is one page of a folder's contents, with the folder's path.
type FolderView struct {
	Folder     Folder   // the folder whose contents are shown; its ID is 0 if it is the root folder
	Folders    int      // number of the folder's direct subfolders on all pages together
	Subfolders []Folder // the direct subfolders that are on this page, sorted by name
	Files      []File   // the folder's direct files that are on this page, sorted by name
	Path       []Folder // the folders that contain the shown folder, from the top level down to its parent, without the root folder
	NextCursor string   // cursor of the folder's next page; "" = this is the last page
}
