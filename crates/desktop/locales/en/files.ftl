## Attachments

files-picture = Picture
files-animation = Animation
files-voice = Voice message
# Between the whole part and the fraction of a size.
files-decimal-separator = .

## The composer

files-attach = Attach files
files-drop = Drop to attach for { $name }
files-caption = Add a caption
files-attached = Attachments: { $count }
files-listing = Reading files…
files-preparing = Preparing to send: { $count }
files-stop = Stop after the current file
files-interrupted = torTalk was locked or closed before everything was sent. The rest is back in its chat's message field. Check it: pasted pictures, recordings and files beyond the first 200 are not kept.
files-not-kept = Some attachments that you had not sent were discarded when torTalk was locked or closed: pasted pictures, recordings and files beyond the first 200 are not kept.
files-detach = Remove { $file }
files-detach-all = Remove all attachments
files-as-file = Send as file
files-as-file-off = Large pictures are scaled down. Location and other metadata are removed.
files-as-file-mixed = Sent with their metadata, except any location that is found: { $count } of the files, starting with { $file }. The other pictures are scaled down if large, and lose their metadata.
files-as-file-on = Originals are sent with their metadata, which can include where they were taken.
files-has-location = { $file } contains location data, which is sent with it.
files-has-invite = Add the contact whose invite is in this picture
files-too-large = { $file } is larger than the limit of { $limit }.
files-keep-original = Files over { $limit } are not copied. Do not move, change or delete { $file } until { $name } has it.
files-keep-originals = Files over { $limit } are not copied. Do not move, change or delete them until { $name } has them.
files-caption-too-long = The caption is too long. Characters over the limit: { $count }
files-old-version = { $name } needs a newer version of torTalk to receive files. They wait until then.
files-limit-checking = Checking the relay's size limit…
files-may-wait = This may have to wait until { $name } is connected.
files-limit-over = { $name }'s relay accepts files up to { $limit }. Larger ones wait for a direct connection.

## Voice messages

files-record = Record a voice message
files-recording = Recording { $time }
files-record-discard = Discard recording
files-record-stop = Stop recording
files-record-send = Send recording
files-play = Play
files-pause-voice = Pause playback
files-position = Position: { $done } of { $total }

## Transfers

files-progress = { $done } of { $total }
files-speed = { $speed }/s · { $time } left
files-advice-keep = Do not move, change or delete the original until { $name } has the file.
files-advice-restore = Restore it as { $path } and retry, or send it again.
files-advice-upload = An upload works only if your relay accepts a file of this size. Otherwise it needs a direct connection.
files-advice-deleted = It will not arrive if { $name } has deleted the message.
files-advice-connect = Open a direct link on the contact's page, or join the same local network.
files-advice-never = Direct links with { $name } are set to “Never”. Change that on the contact's page, or join the same local network.
files-advice-safety = Safety is on, so there are no direct links. You can connect through Tor if you both have Safety on, or on a trusted network.
files-advice-invisible = Your visibility is Nobody, so contacts cannot connect on the local network or through Tor. You can change it in Settings.
files-advice-no-link = No direct link: { $reason }

## Actions

files-download = Download
files-download-to = Download to folder…
files-pause = Pause transfer
files-resume = Resume transfer
files-retry = Retry transfer
files-cancel = Cancel transfer
files-save = Save to Downloads
files-save-to = Save to folder…
files-saving = Saving…
files-saved = Saved in { $folder }
files-reveal = Show in folder
files-remove = Remove from this device
files-remove-go = Remove
files-remove-all = Remove all
files-remove-title = Remove this file from this device?
files-remove-all-title = Remove this chat's files from this device?
files-remove-keeps = Messages, previews, small files and copies that you saved remain.
files-remove-loses = Unfinished transfers are cancelled. You may not be able to download a removed file again.

## The viewer

files-view = View picture
files-preview = Preview of a picture
files-viewer = Picture viewer
files-undecodable = This picture cannot be shown
files-previous = Previous picture
files-next = Next picture
files-zoom-in = Zoom in
files-zoom-out = Zoom out

## Settings

files-settings = Files
files-auto-download = Download automatically
files-auto-download-means = From contacts and groups: up to 16 MiB for pictures and on the local network, 1 MiB otherwise, and 128 MiB to pass on to a member.
files-storage = Storage
files-storage-means = See and remove the files in your chats.
files-storage-total = Files take { $size }
files-storage-about = Copies that you saved elsewhere are not counted.
files-storage-line = { $size } · Files that take space: { $count }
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
files-error-file = There was a problem with a file.
files-error-missing = A file or folder cannot be used, because it was moved or deleted.
files-error-no-file = This file is not on this device, or it was moved or changed.
files-error-too-large = The file is too large.
files-error-too-many = At most 10,000 files can be attached at once. Put them into an archive.
files-error-not-attached = The files were not attached, because torTalk restarted. Attach them again.
files-error-timer = The timer for disappearing messages has changed, so the rest was not sent. Check the timer and send it again.
files-error-skipped = Links and special files in the folder were left out.
files-error-empty-folder = This folder contains no files.
files-error-picture = A picture could not be converted. Remove it, or choose "Send as file".
files-error-thumbnail = This picture could not be read or converted. Remove it, or choose "Send as file" if the file still exists.
files-error-pasted = The pasted picture could not be converted. Save it as a file, and attach that.
files-error-heic = HEIC pictures need the program heif-convert. Install it, or choose "Send as file".
files-error-no-dialog = This desktop has no file dialog. Copy the files and paste them into the chat.
files-error-editing = Nothing can be attached while you edit a message. Save or cancel the edit first.
files-error-nothing-pasted = The clipboard has no text, file or picture that torTalk can read.
files-error-no-folder-dialog = This desktop has no dialog for choosing a folder.
files-error-no-downloads = No download folder was found. Choose "Save to folder…".
files-error-no-sound = Voice messages need PulseAudio or PipeWire on Linux.
files-error-no-microphone = No microphone was found.
files-error-no-speaker = No speaker was found.
files-error-nothing-recorded = Nothing was recorded.
files-error-interrupted = The microphone was lost. The recording so far is attached.
files-error-unplayable = This voice message is damaged or too long to play.
files-error-sound = Recording or playback failed.
files-loses-location = { $file } contains location data, and is sent only without it.
files-error-location = This file may contain location data that cannot be removed. To send it anyway, turn on “Send as file”.
files-folder-unchanged = Files in a folder keep their metadata, such as where a photo was taken.
files-hidden-left = Hidden files such as { $file } are left out. Include them
files-hidden-sent = Hidden files such as { $file } are included. Leave them out
files-stop-voice = Stop playback
files-voice-speed = Speed: { $speed }
files-open = Open
files-opening = Opening…
files-open-title = Open in another program?
files-open-safety = The other program does not use Tor. A file can make it connect to the internet, which reveals your IP address.
files-open-refused = torTalk does not open this file, because its content is not a known type of document, picture, audio or video. Save it only if you trust the sender.
files-open-failed = No program on this computer has opened the file. Install one, or save the file.
files-save-all = Save all
files-select-album = Select album
files-tile = { $file }, { $number } of { $count }
files-media = Media, files and links
files-media-pictures = Media
files-media-files = Files
files-media-links = Links
files-media-empty = This chat has none
files-show-in-chat = Show in chat
files-jump-date = Jump to date
files-month-previous = Previous month
files-month-next = Next month
files-year-previous = Previous year
files-year-next = Next year
files-edit = Crop or cover
files-edit-cover = Cover
files-edit-cover-means = Paint over what must not be sent.
files-edit-crop = Crop
files-edit-crop-means = Drag over the part to keep.
files-edit-brush = Change brush size
files-edit-undo = Undo
files-edit-done = Done
files-avatar-choose = Choose a picture
files-avatar-own = Only your contacts get it, without its metadata.
files-avatar-group = Only the members get it, without its metadata.
files-avatar-remove = Remove the picture
