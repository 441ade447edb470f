-- The folder that receives the files which a person sends to the bot (chat/folders.go).
CREATE TABLE bot_folders (
    user_id   INTEGER PRIMARY KEY REFERENCES users (id),
    folder_id INTEGER REFERENCES folders (id) ON DELETE SET NULL -- NULL = the folder was deleted for good
);
CREATE INDEX bot_folders_folder ON bot_folders (folder_id);
