# Voice calls.

call-devices = မိုက်ခရိုဖုန်းနှင့် စပီကာ
call-direct = တိုက်ရိုက်လင့်ခ်သည် ဤခေါ်ဆိုမှု၏ နှောင့်နှေးမှုကို လျှော့ချနိုင်သည်
call-keys-answer = ခေါ်ဆိုမှုကို ကိုင်မည်
call-keys-end = ခေါ်ဆိုမှုကို ချမည် သို့မဟုတ် ငြင်းမည်
call-keys-mute = မိုက်ခရိုဖုန်းကို ပိတ်မည် သို့မဟုတ် ဖွင့်မည်
call-error-no-sound = ခေါ်ဆိုမှုအတွက် Linux ပေါ်ရှိ PulseAudio သို့မဟုတ် PipeWire လိုသည်။
call-error-sound = ခေါ်ဆိုမှု၏ အသံ ချို့ယွင်းသွားသည်။
