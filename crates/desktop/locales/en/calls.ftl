# Voice calls.

call-devices = Microphone and speaker
call-direct = A direct link may shorten the delay in this call
call-keys-answer = Answer the call
call-keys-end = End or decline the call
call-keys-mute = Mute or unmute the microphone
call-error-no-sound = Calls need PulseAudio or PipeWire on Linux.
call-error-sound = The call's sound has failed.
