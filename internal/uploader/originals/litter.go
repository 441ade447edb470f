package originals

import (
	"path"
	"slices"
	"strings"
)

// systemNames are patterns, in lower case, for the files and folders that systems and programs make for themselves.
var systemNames = []string{
	// macOS
	".ds_store", "._*", ".appledouble", ".appledb", ".appledesktop", ".apdisk", ".documentrevisions-v100", ".fseventsd", ".localized",
	".spotlight-v100", ".temporaryitems", ".volumeicon.icns", "__macosx", "icon\r", "network trash folder", ".*.icloud",
	// Windows
	"thumbs.db", "ehthumbs.db", "ehthumbs_vista.db", "desktop.ini", "$recycle.bin", "system volume information", "~$*",
	// Linux and Android
	".trash*", "lost+found", ".directory", ".thumbnails", ".nomedia", ".nfs????????*", ".fuse_hidden*", ".smbdelete*", ".~lock.*", ".pending-*",
	// network drives and programs that sync
	"@eadir", "#recycle", "#snapshot", "@recycle", "@recently-snapshot", ".@__thumb", ".recycle", ".snapshot", ".snapshots", ".zfs",
	".stfolder", ".stversions", ".dropbox.cache",
	// Safari keeps an unfinished download in a folder
	"*.???.download",
}

// unfinishedNames are patterns, in lower case, for files that get another name when they are complete.
var unfinishedNames = []string{
	"*.part", "*.partial", "*.crdownload", "*.download", "*.opdownload", "*.filepart", "*.!qb", "*.!ut", "*.aria2", "*.ytdl", "*.tmp",
	"*.partial~", "*.backup~", "*.!sync", "*.bc!", "*.part-frag*", "*.rclonetmp",
	".?*.???.??????", // rsync
}

// unfinishedFolders are such patterns for the folders in which programs for Usenet unpack and repair.
var unfinishedFolders = []string{"_unpack_*", "_failed_*", "_unpack", "__admin__"}

// isLitter reports whether a file or folder with this name is left out.
func isLitter(name string, folder bool) bool {
	name = strings.ToLower(name)
	matches := func(pattern string) bool {
		ok, _ := path.Match(pattern, name)
		return ok
	}
	unfinished := unfinishedNames
	if folder {
		unfinished = unfinishedFolders
	}
	return slices.ContainsFunc(systemNames, matches) || slices.ContainsFunc(unfinished, matches)
}
