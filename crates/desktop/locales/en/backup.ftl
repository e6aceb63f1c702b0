# Making a backup, and restoring one.

backup-title = Backup
# Further words that find this setting in a search.
backup-also = back up export save copy move transfer
backup-means = Saves your identity, contacts, messages and settings in one encrypted file.
backup-begin = Back up…
backup-file = Backup file
backup-choose = Choose…
backup-no-dialog = This desktop has no file dialog. Type the path of the file.
backup-profile-passphrase = Profile passphrase
backup-passphrase = Backup passphrase
backup-keep = Only this passphrase can restore the backup. Keep the file away from this computer.
backup-now = Save backup
backup-replace = Replace it
backup-preparing = Preparing…
backup-writing = Writing the backup…
backup-checking = Checking…
backup-restoring = Restoring…
backup-saved = Backup saved and verified: { $file }
backup-restore = Restore from a backup
backup-restore-text = Quit torTalk on your other computer first. A profile can run on only one computer.
backup-restore-aside = The present profile is not deleted. It is moved to a folder next to this one.
backup-restore-now = Restore
backup-restored = Your backup was restored. Your contacts will resend what they wrote since then.
backup-restored-passphrase = Your backup was restored. Your contacts will resend what they wrote since then. From now on, torTalk unlocks with the backup's passphrase.
backup-needs-passphrase = Enter the passphrase of this profile.
backup-wrong-passphrase = This is not the passphrase of this backup.
backup-exists = A backup with this name exists. Choose another name, or replace it.
backup-other-name = Choose another file.
backup-not-found = This file or folder does not exist.
backup-not-one = This file is not a torTalk backup.
backup-newer = This backup needs a newer version of torTalk. Update torTalk.
backup-truncated = This backup is incomplete. Copy the file again, or use another backup.
backup-damaged = This backup is damaged. Copy the file again, or use another backup.
backup-cancelled = The backup or restore was cancelled. Nothing has changed.
backup-failed = The backup or restore failed. Nothing has changed.
