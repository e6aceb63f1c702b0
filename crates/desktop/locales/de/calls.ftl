# Voice calls.

call-devices = Mikrofon und Lautsprecher
call-direct = Eine Direktverbindung kann die Verzögerung in diesem Anruf verkürzen
call-keys-answer = Anruf annehmen
call-keys-end = Anruf beenden oder ablehnen
call-keys-mute = Mikrofon aus- oder einschalten
call-error-no-sound = Anrufe brauchen PulseAudio oder PipeWire unter Linux.
call-error-sound = Der Ton des Anrufs ist ausgefallen.
