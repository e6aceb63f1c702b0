# Voice calls.

call-devices = میکروفون و بلندگو
call-direct = پیوند مستقیم ممکن است تأخیر این تماس را کم کند
call-keys-answer = پاسخ به تماس
call-keys-end = پایان یا رد تماس
call-keys-mute = قطع یا وصل میکروفون
call-error-no-sound = تماس به PulseAudio یا PipeWire در لینوکس نیاز دارد.
call-error-sound = صدای تماس از کار افتاد.
