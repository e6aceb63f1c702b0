# Voice calls.

call-devices = 麦克风和扬声器
call-direct = 直连可能会降低此通话的延迟
call-keys-answer = 接听来电
call-keys-end = 挂断或拒接
call-keys-mute = 将麦克风静音或取消静音
call-error-no-sound = 通话需要 Linux 上的 PulseAudio 或 PipeWire。
call-error-sound = 通话声音出现故障。
