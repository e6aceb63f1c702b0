# Voice calls.

call-devices = الميكروفون ومكبر الصوت
call-direct = قد يقلل الاتصال المباشر التأخير في هذه المكالمة
call-keys-answer = الرد على المكالمة
call-keys-end = إنهاء المكالمة أو رفضها
call-keys-mute = كتم الميكروفون أو إلغاء كتمه
call-error-no-sound = تحتاج المكالمات إلى PulseAudio أو PipeWire على لينكس.
call-error-sound = تعطّل صوت المكالمة.
