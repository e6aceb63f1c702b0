# Errors reported by the node, the profile and the operating system.

# $summary is one of the messages below; $detail is the original error, in English.
error-with-detail = { $summary } Details: { $detail }
error-unexpected = Something went wrong.

## Contacts and messages

error-not-a-contact = This person is not in your contacts.
error-blocked = This contact is blocked or has revoked their key.
error-text-too-long = This message is too long.
error-text-empty = This message is empty.
error-name = This name cannot be used.
error-card-outdated = You already have newer details for this contact.
error-no-message = This message no longer exists.

## Network

error-unreachable = There was no response from this address.
error-offline = torTalk is running without network access.
error-no-network = This network cannot be used.
error-port = torTalk cannot listen on its network port.

## Storage and settings

error-disk-full = The disk is full. Free up some space and try again.
error-database = Messages could not be read or saved. Check that the disk is writable and not full.
error-profile-file = A file or folder of this profile could not be read or written.
error-settings-save = The settings could not be saved.
error-setting = This setting cannot be applied.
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
error-stopping = torTalk is shutting down.
error-busy = Too many programs are connected to torTalk. Quit one and try again.

## Recovery

error-recovery-other-code = This is not the current recovery code of this profile. Check that you have the right recovery sheet. A backup that is older than the sheet does not know its code.
error-recovery-itself = This profile already has that identity. If you restored it from a backup and someone may have the lost device, choose “My key was stolen”.
error-recovery-taken = This profile has already recovered another identity. Create a new profile for this one.
error-recovery-unfinished = The key change was interrupted. Keep both recovery sheets until you know which one is valid.
error-recovery-unchanged = Your key was not changed. Keep the old recovery sheet and discard the new one.

## Desktop

error-save-file = The file could not be saved.
error-clipboard-frozen = Nothing was pasted, because the program that you copied from does not respond.
error-print = Printing failed.
error-open-folder = The folder could not be opened.
error-autostart = The “Open at login” setting could not be changed.

error-not-allowed = This is not possible for this message. A message can be edited or deleted for everyone for 7 days.
error-profile-change = Your change of the passphrase, key or recovery code did not finish.
error-save-cancelled = An export or a file was not saved, because the profile was locked or reopened meanwhile. Save it again.
error-unsupported = The contact's torTalk is not known to support this. If disappearing messages are on, turn them off to send.
error-erase = The profile was not completely deleted.
