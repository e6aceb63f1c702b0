# Errors reported by the node, the profile and the operating system.

## Network

error-port = torTalk cannot listen on its network port.

## Storage and settings

error-disk-full = The disk is full. Free up some space and try again.
error-settings-file = The settings file is unreadable or contains an error.

## Profile

error-profile-missing = There is no complete profile in this folder.
error-profile-in-use = Another torTalk process is running this profile. Quit it and try again.
error-folder-not-empty = A profile cannot be created here because the folder is not empty.
error-key-file = A key file of this profile is missing or damaged. Restore it from a backup.
error-newer = This profile needs a newer version of torTalk. Update torTalk.
error-clock = The system clock is wrong. Set the correct date and time.
error-passphrase = The current passphrase is wrong.
error-passphrase-unfinished = The passphrase was changed, but re-encryption did not finish. It resumes at the next start.

## The torTalk process that runs the profile

error-start = torTalk could not get the system resources it needs. Close other apps and try again.
error-connection = Could not communicate with the torTalk process that runs this profile.
error-version = A different version of torTalk is running this profile. Update the older one.

## Recovery

error-recovery-other-code = This is not the current recovery code of this profile. Check that you have the right recovery sheet. A backup that is older than the sheet does not know its code.
error-recovery-unfinished = The key change was interrupted. Keep both recovery sheets until you know which one is valid.
error-recovery-unchanged = Your key was not changed. Keep the old recovery sheet and discard the new one.

## Desktop

error-save-file = The file could not be saved.
error-clipboard-frozen = Nothing was pasted, because the program that you copied from does not respond.
error-print = Printing failed.
error-open-manual = The manual could not be opened.
error-open-folder = The folder could not be opened.
error-autostart = The “Open at login” setting could not be changed.

error-profile-change = Your change of the passphrase, key or recovery code did not finish.
error-save-cancelled = An export or a file was not saved, because the profile was locked or reopened meanwhile. Save it again.
error-erase = The profile was not completely deleted.
