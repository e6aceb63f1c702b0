# Voice calls.

call-devices = Микрофон и динамик
call-direct = Прямое соединение может уменьшить задержку в этом звонке
call-keys-answer = Ответить на звонок
call-keys-end = Завершить или отклонить звонок
call-keys-mute = Выключить или включить микрофон
call-error-no-sound = Для звонков нужен PulseAudio или PipeWire в Linux.
call-error-sound = Сбой звука в звонке.
