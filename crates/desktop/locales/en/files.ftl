## Attachments

files-animation = Animation
# Between the whole part and the fraction of a size.
files-decimal-separator = .

## The composer

files-drop = Drop to attach for { $name }
files-attached = Attachments: { $count }
files-listing = Reading files…
files-stop = Stop after the current file
files-interrupted = torTalk was locked or closed before everything was sent. The rest is back in its chat's message field. Check it: pasted pictures, recordings and files beyond the first 200 are not kept.
files-not-kept = Some attachments that you had not sent were discarded when torTalk was locked or closed: pasted pictures, recordings and files beyond the first 200 are not kept.
files-detach-all = Remove all attachments
files-has-location = { $file } contains location data, which is sent with it.
files-has-invite = Add the contact whose invite is in this picture
files-keep-original = Files over { $limit } are not copied. Do not move, change or delete { $file } until { $name } has it.
files-keep-originals = Files over { $limit } are not copied. Do not move, change or delete them until { $name } has them.
files-caption-too-long = The caption is too long. Characters over the limit: { $count }
files-old-version = { $name } needs a newer version of torTalk to receive files. They wait until then.
files-limit-checking = Checking the relay's size limit…
files-may-wait = This may have to wait until { $name } is connected.
files-limit-over = { $name }'s relay accepts files up to { $limit }. Larger ones wait until you are connected to each other.

## Transfers

files-speed = { $speed }/s · { $time } left
files-advice-keep = Do not move, change or delete the original until { $name } has the file.
files-advice-restore = Restore it as { $path } and retry, or send it again.
files-advice-upload = An upload works only if your relay accepts a file of this size. Otherwise you must be connected to each other.
files-advice-deleted = It will not arrive if { $name } has deleted the message.
files-advice-connect = Open a direct link on the contact's page, or join the same local network.
files-advice-never = Direct links with { $name } are set to “Never”. Change that on the contact's page, or join the same local network.
files-advice-safety = Safety is on, so there are no direct links. You can connect through Tor if you both have Safety on, or on a trusted network.
files-advice-invisible = Your visibility is Nobody, so contacts cannot connect on the local network or through Tor. You can change it in Settings.
files-advice-no-link = No direct link: { $reason }

## Actions

files-download-to = Download to folder…
files-save-to = Save to folder…
files-saving = Saving…
files-saved = Saved in { $folder }
files-reveal = Show in folder

## The viewer

files-zoom-in = Zoom in
files-zoom-out = Zoom out

## Settings

files-settings = Files
files-storage-all = All chats
files-storage-inline = Part of its message
files-storage-none = Not stored in the profile
files-storage-outside = Kept outside the profile, which holds only its checksums
files-newest = Newest files
files-older = Older files
files-exported = Attachments are in { $folder }
files-export-missing = Attachments that are not on this device: { $count }

## Errors

files-error-action = The transfer or file could not be changed.
files-error-missing = A file or folder cannot be used, because it was moved or deleted.
files-error-too-many = At most 10,000 files can be attached at once. Put them into an archive.
files-error-not-attached = The files were not attached, because torTalk restarted. Attach them again.
files-error-skipped = Links and special files in the folder were left out.
files-error-empty-folder = This folder contains no files.
files-error-thumbnail = This picture could not be read or converted. Remove it, or choose "Send as file" if the file still exists.
files-error-pasted = The pasted picture could not be converted. Save it as a file, and attach that.
files-error-heic = HEIC pictures need the program heif-convert. Install it, or choose "Send as file".
files-error-no-dialog = This desktop has no file dialog. Copy the files and paste them into the chat.
files-error-editing = Nothing can be attached while you edit a message. Save or cancel the edit first.
files-error-nothing-pasted = The clipboard has no text, file or picture that torTalk can read.
files-error-no-folder-dialog = This desktop has no dialog for choosing a folder.
files-error-no-downloads = No download folder was found. Choose "Save to folder…".
files-error-no-sound = Voice messages need PulseAudio or PipeWire on Linux.
files-error-no-speaker = No speaker was found.
files-error-interrupted = The microphone was lost. The recording so far is attached.
files-error-unplayable = This voice message is damaged or too long to play.
files-error-sound = Recording or playback failed.
files-loses-location = { $file } contains location data, and is sent only without it.
files-opening = Opening…
files-open-title = Open in another program?
files-open-safety = The other program does not use Tor. A file can make it connect to the internet, which reveals your IP address.
files-open-failed = No program on this computer has opened the file. Install one, or save the file.
files-album = Album of { $count }
files-album-partial = To forward the album, download all of it first.
files-edit-move = Move the picture
files-edit-move-means = Drag to move the picture.
files-select-album = Select album
files-month-previous = Previous month
files-month-next = Next month
files-year-previous = Previous year
files-year-next = Next year
