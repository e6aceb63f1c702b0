# Making a backup, and restoring one.

# Further words that find this setting in a search.
backup-also = back up export save copy move transfer
backup-file = Backup file
backup-choose = Choose…
backup-no-dialog = This desktop has no file dialog. Type the path of the file.
backup-profile-passphrase = Profile passphrase
backup-keep = Only this passphrase can restore the backup. Keep the file away from this computer.
backup-replace = Replace it
backup-preparing = Preparing…
backup-checking = Checking…
backup-saved = Backup saved and verified: { $file }
backup-omitted = It does not contain disappearing messages, or files outside the profile, such as those over 64 MiB that you have sent.
backup-restore-means = Replaces this profile with a backup. Nothing is sent or received until you finish or go back. Quit other torTalk programs that use this profile first.
backup-restore-begin = Restore…
backup-restore-text = Quit torTalk on your other computer first. A profile can run on only one computer.
backup-restore-aside = The present profile is not deleted. It is moved to a folder next to this one.
backup-restore-key = If you have replaced your key since the backup, it restores the old key, which your contacts refuse.
backup-restored-sheet = If you made a recovery sheet after this backup, keep it: this profile does not know its code, but your contacts will not accept a new one in its place.
backup-restored-passphrase = From now on, torTalk unlocks with the backup's passphrase.
backup-safety-on = Safety was off in the backup. The restore turned it on, because the previous settings had it on or could not be read.
backup-needs-passphrase = Enter the passphrase of this profile.
backup-exists = A backup with this name exists. Choose another name, or replace it.
backup-other-name = Choose another file.
backup-not-found = This file or folder does not exist.
backup-old-key = This backup holds a key that you have since replaced. Your contacts refuse that key, so you could not message each other. Use a newer backup.
backup-restored-old-key = Your backup was restored, but your contacts refuse its key, so you cannot message each other. Use a newer backup.
backup-cancelled = The backup or restore was cancelled. Nothing has changed.
backup-cancelled-by-lock = Locking torTalk cancelled your backup before it was saved.
backup-generate = Generate a passphrase
backup-kept = The earlier backup was kept, because files in this profile are missing or damaged. Choose another name.
