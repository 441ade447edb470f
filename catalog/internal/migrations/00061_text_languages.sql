-- The language in which a person or a profile reads TelePlay, such as 'ru'; '' = that of the browser, the device or Telegram.
ALTER TABLE users ADD COLUMN text_language TEXT NOT NULL DEFAULT '';

-- The language that Telegram has last reported for a user, or for a person who has asked to join.
CREATE TABLE telegram_languages (
    telegram_id BIGINT NOT NULL PRIMARY KEY,
    tag         TEXT   NOT NULL
);
