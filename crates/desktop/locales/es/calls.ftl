# Voice calls.

call-devices = Micrófono y altavoz
call-direct = Un enlace directo puede reducir el retardo de esta llamada
call-keys-answer = Contestar la llamada
call-keys-end = Colgar o rechazar la llamada
call-keys-mute = Silenciar o activar el micrófono
call-error-no-sound = Las llamadas necesitan PulseAudio o PipeWire en Linux.
call-error-sound = Falló el sonido de la llamada.
