# model-translated

people-start-title = သင့်အမည် ဘယ်သူလဲ။
people-start-text = အကောင့် မလို၊ ဖုန်းနံပါတ် မလို၊ အင်တာနက် မလိုပါ။
people-start-name = သင့်အမည်
people-start-go = စတင်ရန်
people-start-busy = စတင်နေသည်…
people-start-empty = သင် ဘယ်သူလဲ သိစေရန် အမည်တစ်ခု ရေးပါ။
people-name-long = ဒီအမည် ရှည်လွန်းသည်။ နည်းနည်း တိုအောင် ရေးပါ။
people-name-unseen = ဒီအမည်ထဲတွင် မမြင်ရသော စာလုံးတစ်လုံး ပါနေသည်။ အမည်ကို အသစ် ပြန်ရိုက်ပါ။

people-choose-title = ပရိုဖိုင် ရွေးပါ
people-choose-text = ဒီကွန်ပျူတာတွင် ပရိုဖိုင် အများအပြား ရှိသည်။

people-lock-title = စကားဝှက် ထည့်ပါ
people-lock-text = ဒီကွန်ပျူတာရှိ သင့်စာများကို ၎င်းဖြင့် ဖွင့်သည်။
people-lock-elsewhere = အခြားပရိုဂရမ်တစ်ခုက ဤပရိုဖိုင်ကို ဖွင့်ထားသည်။ ၎င်းမရပ်မချင်း သင့်မက်ဆေ့ချ်များကို စကားဝှက်မပါဘဲ ဖတ်နိုင်သည်။
people-lock-field = စကားဝှက်
people-lock-show = စကားဝှက် ပြရန်
people-lock-hide = စကားဝှက် ဖျောက်ရန်
people-lock-go = လော့ခ်ဖွင့်ရန်
people-lock-busy = ဖွင့်နေသည်…
people-lock-wrong = စကားဝှက် မမှန်ပါ။ Caps Lock ဖွင့်ထားသလား ကြည့်ပြီး ထပ်စမ်းပါ။

people-opening = ဖွင့်နေသည်…

people-damaged-title = ဒေတာဘေ့စ် ပျက်စီးနေသည်
people-damaged-text = သင့်အဆက်အသွယ်များနှင့် မက်ဆေ့ချ်များ ပါသောဖိုင်ကို အပြည့်အစုံ မဖတ်နိုင်တော့ပါ။ သင်မည်သူဖြစ်ကြောင်းမှာ ဘေးကင်းသည်။
people-damaged-contacts = အဆက်အသွယ်များ: { $saved } ခု ပြန်ရနိုင်၊ { $lost } ခု ဆုံးရှုံး
people-damaged-messages = မက်ဆေ့ချ်များ: { $saved } ခု ပြန်ရနိုင်၊ { $lost } ခု ဆုံးရှုံး
people-damaged-after = ထို့နောက် လွန်ခဲ့သော ၇ ရက်အတွင်းမှ ဆုံးရှုံးသွားသော မက်ဆေ့ချ်များကို ရေးခဲ့သူများထံမှ ပြန်တောင်းပါမည်။ ပျက်စီးနေသောဖိုင်ကို ဖိုင်အသစ်၏ဘေးတွင် သိမ်းထားပါမည်။
people-damaged-go = ပြုပြင်ပြီး ဆက်လုပ်ရန်
people-damaged-busy = ပြုပြင်နေသည်…

people-broken-title = torTalk ဖွင့်၍ မရပါ
people-broken-port = အလိုအလျောက် port သုံးရန်
people-broken-again = ထပ်စမ်းရန်
people-broken-copy = အမှားအသေးစိတ် ကူးယူရန်
people-broken-folder = ပရိုဖိုင်ဖိုင်တွဲ ဖွင့်ရန်

people-add-title = အဆက်အသွယ် ထည့်ရန်
people-add-mine = သင့်ဖိတ်စာ
people-add-theirs = ဖိတ်စာ ထည့်ရန်
people-add-mine-text = ဒါကို စကန်ဖတ်သူတိုင်း သင့်ထံ အဆက်အသွယ် တောင်းဆိုချက် ပို့နိုင်သည်။
people-add-mine-near = ဒါကို စကန်ဖတ်သူတိုင်း ကွန်ရက်တစ်ခုတည်းပေါ်တွင် ရှိစဉ် သင့်ထံ အဆက်အသွယ် တောင်းဆိုချက် ပို့နိုင်သည်။
people-add-mine-hidden = ဤဖိတ်စာကို ယခု မည်သူမျှ မသုံးနိုင်ပါ။ သင့်တွင် relay မရှိဘဲ အနီးရှိ သူစိမ်းများလည်း သင့်ကို မမြင်ရပါ။
people-add-mine-forbidden = ဤဖိတ်စာကို ယခု မည်သူမျှ မသုံးနိုင်ပါ။ လုံခြုံရေးက သင့်ရီလေးသို့ ချိတ်ဆက်ခွင့်မပြုဘဲ အနီးရှိ သူစိမ်းများလည်း သင့်ကို မမြင်ရပါ။
people-add-mine-plain = သင့်ရီလေးကို ကုဒ်မဝှက်ထားပါ။ တခြားကွန်ရက်မှ လူများက ၎င်းကို ကိုယ်တိုင်ထည့်မှ သင့်ကို ဆက်သွယ်နိုင်မည်။
people-add-theirs-text = သူတို့ ပို့ထားသော ဖိတ်စာကို ကူးထည့်ပါ သို့မဟုတ် စကန်ဖတ်ပါ။
people-code-name = သင့်ဖိတ်စာ၏ QR ကုဒ်
people-code-wait = ခဏစောင့်ပါ…
people-code-larger = QR ကုဒ် ပိုကြီးအောင် ပြရန်
people-code-copy = ဖိတ်စာ ကူးယူရန်
people-code-copied = ကူးယူပြီး
people-code-copy-picture = ပုံ ကူးယူရန်
people-code-save = ပုံ သိမ်းရန်
people-code-print = ပုံနှိပ်ရန်
people-add-invite = သူ့ဖိတ်စာ
people-add-offered = ယခုဖွင့်လိုက်သော ဖိတ်စာကို သုံးရန်
people-add-camera = QR ကုဒ် စကန်ဖတ်ရန်
people-add-camera-stop = ကင်မရာ ပိတ်ရန်
people-add-camera-wait = ကင်မရာ ဖွင့်နေသည်…
people-add-camera-name = ကင်မရာ မြင်ကွင်း
people-add-camera-text = သူ့ QR ကုဒ်ကို ကင်မရာရှေ့တွင် ထားပါ။
people-add-picture = ပုံ ဖွင့်ရန်
people-add-clipboard = ပုံ ကူးထည့်ရန်
people-add-reading = ပုံကို ဖတ်နေသည်…
people-add-nothing = ဒီပုံထဲတွင် ဖိတ်စာ မရှိပါ။ အဖြူရောင်အနားအပါအဝင် QR ကုဒ် တစ်ခုလုံး ကြည်လင်သော ပုံကို သုံးပါ။
people-add-drop-hint = ပုံကို ဒီဝင်းဒိုးထဲ ဆွဲထည့်လည်း ရသည်။
people-add-found = ဤသည်မှာ torTalk ဖိတ်စာဖြစ်သည်။
people-add-found-near = ဒါက ဖိတ်စာအတို ဖြစ်သည်။ ပိုင်ရှင် အနီးနားမှာ ရှိမှသာ သုံး၍ရသည်။
people-add-found-mine = ဒါက သင့်ကိုယ်ပိုင် ဖိတ်စာ ဖြစ်သည်။ ဒါကို တခြားသူများထံ ပို့ပြီး သူတို့ ပို့လာသည်ကို ဒီမှာ ကူးထည့်ပါ။
people-add-found-friend = ဒါက { $name } ၏ ဖိတ်စာ ဖြစ်သည်။ သင့်စာရင်းထဲတွင် ရှိပြီးသား ဖြစ်သည်။
people-add-found-blocked = ဒီဖိတ်စာ ပိုင်ရှင်ကို သင် ပိတ်ဆို့ထားသည်။ ပြန်ထည့်လျှင် သူ့စာများ ပြန်ရောက်လာမည်။
people-add-name = အမည်ပြောင်
people-add-name-hint = အမည်ပြောင် (မဖြည့်လည်းရ)
people-add-words = မက်ဆေ့ချ်
people-add-words-hint = မက်ဆေ့ချ် (မဖြည့်လည်းရ)
people-add-words-long = တောင်းဆိုချက်အတွက် စာ ရှည်လွန်းသည်။ ကျန်တာကို လက်ခံပြီးမှ ပို့ပါ။
people-add-learn = သင့်အမည်နှင့် သင့်ကို ဆက်သွယ်နည်းကို သူ သိသွားမည်။
people-add-relay = သင့်တွင် ရီလေး မရှိသဖြင့် ဤဖိတ်စာပါ ရီလေးမှတစ်ဆင့် မက်ဆေ့ချ်များ ရရှိမည်။ Tor မသုံးလျှင် ၎င်းက သင့် IP လိပ်စာကို မြင်ရသည်။
people-add-relay-adopted = ယခု ဖိတ်စာပါ ရီလေးမှတစ်ဆင့် မက်ဆေ့ချ်များ ရရှိမည်။ ဆက်တင်များတွင် ဖယ်ရှားနိုင်သည်။
people-add-go = နှုတ်ဆက်ရန်
people-add-open = { $name } ထံ စာရေးရန်
people-near-text = အနီးနားက လူများအတွက် ဖိတ်စာ မလိုပါ။ စာရင်းထဲတွင် တွေ့နိုင်သည်။
people-dropped-invite = ဖိတ်စာ တွေ့သည်
people-dropped-friend = { $name }၊ သင့်စာရင်းထဲတွင် ရှိပြီးသား
people-dropped-mine = သင့်ကိုယ်ပိုင် ဖိတ်စာ
people-dropped-blocked = သင် ပိတ်ထားသူ တစ်ဦး
people-dropped-nothing = ဖိတ်စာ မရှိပါ
people-drop = QR ကုဒ်ပုံကို ဒီမှာ ချပါ

people-invite-none = ဒီစာသားထဲတွင် ဖိတ်စာ မရှိပါ။ ဖိတ်စာသည် “mesh:” ဖြင့် စသည်။
people-invite-cut = ဒီဖိတ်စာ၏ အဆုံးပိုင်း မပါပါ။ အစအဆုံး ပြန်ကူးယူပါ။
people-invite-typo = ဒီဖိတ်စာတွင် စာလုံးမှားနေသည်။ အစအဆုံး ပြန်ကူးယူပါ။
people-invite-behind = ဒီဖိတ်စာ၏ အဆုံးနောက်တွင် တခြားစာ ပါနေသည်။ ဖိတ်စာကိုသာ ကူးယူပါ။
people-invite-several = ဒီစာထဲတွင် မတူသော ဖိတ်စာ နှစ်ခု ပါနေသည်။ လိုချင်သော ဖိတ်စာကိုသာ ကူးယူပါ။
people-invite-newer = ဒီဖိတ်စာသည် ပိုသစ်သော torTalk မှ ဖြစ်သည်။ သုံးရန် သင့် torTalk ကို အသစ်တင်ပါ။
people-invite-made-wrongly = ဒီဖိတ်စာ မှားယွင်းနေသည်။ အသစ်တစ်ခု တောင်းပါ။

people-request-head = အဆက်အသွယ် တောင်းဆိုချက်
people-request-title = “{ $name }” က သင့်ကို အဆက်အသွယ်အဖြစ် ထည့်လိုသည်
people-request-title-nameless = အမည်မဖော်ထားသူက သင့်ကို အဆက်အသွယ်အဖြစ် ထည့်လိုသည်
people-digits = သူ့ torTalk ID သည် { $digits } ဖြင့် စသည်
people-request-wordless = သူ ဘာမှ ရေးမထားပါ။
people-request-accept = လက်ခံရန်
people-request-ignore = လျစ်လျူရှုရန်
people-request-block = ပိတ်ဆို့ရန်
people-request-learn = သင် လက်မခံမချင်း ဒါကို မြင်ပြီးပြီလား သူ မသိပါ။ လက်ခံပြီးလျှင် သင့်ကို ဆက်သွယ်နည်း သူ သိသွားပြီး အချင်းချင်း စာရေးနိုင်မည်။
people-request-gone = ဒီတောင်းဆိုချက် မရှိတော့ပါ
people-request-gone-text = ဖြေကြားပြီးဖြစ်သည် သို့မဟုတ် သက်တမ်းကုန်သွားပြီ။
people-request-blocked = ပိတ်ဆို့ထားသည်
people-request-blocked-text = သူ ရေးသမျှ သင့်ထံ မရောက်ပါ။ သူ ထပ်တောင်း၍လည်း မရပါ။
people-request-unblock = ပြန်ဖွင့်ပေးရန်

people-namesake = ဒါက သင့်အဆက်အသွယ် { $name } ဟုတ်ချင်မှ ဟုတ်မည်
people-namesake-text = ဒီအမည်ကို ဘယ်သူမဆို သုံးနိုင်သည်။ သူက စက်အသစ်သုံးနေသော { $name } ပါလို့ ပြောနေသလား။ ဒါဆို လက်မခံခင် { $name } ကို ဖုန်းဆက်ပြီး ဖြစ်စေ၊ သွားတွေ့ပြီး ဖြစ်စေ မေးပါ။
people-namesake-verified = သင်နှင့် { $name } ဂဏန်းများ တိုက်စစ်ထားပြီးပြီ၊ ဒါက တခြားသော့ ဖြစ်သည်။ သူက စက်အသစ်သုံးနေသော { $name } ပါလို့ ပြောနေသလား။ ဒါဆို လက်မခံခင် { $name } ကို ဖုန်းဆက်ပြီး ဖြစ်စေ၊ သွားတွေ့ပြီး ဖြစ်စေ မေးပါ။
people-namesake-revoked = { $name } ၏ သော့ အခိုးခံရသည်ဟု အကြောင်းကြားထားသည်
people-namesake-revoked-text = ဤတောင်းဆိုချက်သည် သူ့သော့အသစ်မှ ဖြစ်နိုင်သလို သူခိုးထံမှလည်း ဖြစ်နိုင်သည်။ လက်မခံမီ { $name } ကို ဖုန်းဖြင့် သို့မဟုတ် လူချင်းတွေ့၍ မေးပါ။ လက်ခံလျှင် စကားဝိုင်းအသစ် စတင်မည်။

people-hello-title = “{ $name }” အနီးနားမှာ ရှိသည်
people-hello-title-nameless = အမည်မဖော်ထားသူ တစ်ယောက် အနီးနားမှာ ရှိသည်
people-hello-wants = “{ $name }” အနီးနားမှာ ရှိပြီး သင့်ကို ထည့်ထားသည်
people-hello-wants-nameless = အမည်မဖော်ထားသူ တစ်ယောက် အနီးနားမှာ ရှိပြီး သင့်ကို ထည့်ထားသည်
people-hello-learn = သင့်အမည်နှင့် သင့်ကို ဆက်သွယ်နည်းကို သူ သိသွားပြီး လက်ခံမခံ ဆုံးဖြတ်မည်။
people-hello-accept-learn = သင့်ကို ဆက်သွယ်နည်း သူ သိသွားပြီး အချင်းချင်း စာရေးနိုင်မည်။
people-hello-gone = သူ အနီးနားမှာ မရှိတော့ပါ
people-hello-gone-text = သူ ပြန်ရောက်လာလျှင် စာရင်းထဲတွင် တွေ့ရမည်။

people-verify-title = { $name } နှင့် လုံခြုံရေးနံပါတ် အတည်ပြုရန်
people-verify-text = အတူထိုင်ပြီး ဖြစ်စေ၊ ဖုန်းဆက်ပြီး ဖြစ်စေ ဒီဂဏန်းများကို အချင်းချင်း ဖတ်ပြပါ။ နှစ်ယောက်လုံး အတူတူ မြင်ရသည်။
people-verify-wait = ခဏစောင့်ပါ…
people-verify-same = တူသည်
people-verify-differ = မတူပါ
people-verify-why = မတူလျှင် ဒါက { $name } မဟုတ်ပါ သို့မဟုတ် { $name } တွင် သင့်အစား တခြားသူ ရှိနေသည်။
people-verify-done = ဤလုံခြုံရေးနံပါတ်ကို အတည်ပြုပြီးပြီ။
people-differ-title = ဂဏန်းများကို ထပ်စစ်ပါ
people-differ-text = ဖတ်တာ မှားသွားခြင်းသာ ဖြစ်ဖို့ များသည်။
people-differ-then = ထပ်ပြီး မတူဘူးလား။ ဒါဆို တစ်ယောက်ယောက်တွင် တခြားသူ၏ ဖိတ်စာ ရှိနေသည်။ { $name } သာ သိသင့်သည့်အရာကို မရေးပါနှင့်။
people-differ-do = ဒီအဆက်အသွယ်ကို ပိတ်ဆို့ပါ။ ပြီးလျှင် တစ်ယောက်၏ မျက်နှာပြင်မှ တစ်ယောက် ပြန်ထည့်ကြပါ။
people-differ-again = ထပ်တိုက်စစ်ရန်
people-differ-block = ဒီအဆက်အသွယ်ကို ပိတ်ဆို့ရန်

people-rename-title = { $name } ကို အမည်ပြောင်းရန်
people-rename-text = ဒီအမည်ကို သင်တစ်ယောက်တည်း မြင်ရသည်။
people-rename-field = အမည်
people-rename-go = အမည်ပြောင်းရန်
people-rename-empty = အမည်တစ်ခု ရေးပါ။
people-rename-twice = သင့်စာရင်းထဲတွင် ဒီအမည်နှင့် တခြားသူ ရှိနေသည်။

people-remove-title = { $name } ကို ဖယ်ရှားမလား။
people-remove-talk = { $name } ကို ပြန်မထည့်လျှင် အချင်းချင်း စာရေး၍ မရတော့ပါ။ ပြန်ထည့်ရန် သူ တောင်းနိုင်သည်။
people-remove-waiting = မရောက်သေးသော စာများကို ပယ်ဖျက်သည်။ အားလုံးအတွက် ဖျက်ခြင်းလည်း ပါဝင်သည်။ ရီလေး သို့မဟုတ် အဆက်အသွယ်ထံ ရောက်ပြီးသားစာများ ရောက်နိုင်သေးသည်။
people-remove-told = သင် ဖယ်ရှားလိုက်ကြောင်း သူ့ torTalk က ပြနိုင်သည်။ သင့်ကို ဆက်သွယ်ရန် သူ သိထားသည့်နည်း မရတော့ပါ။
people-remove-kept = သင်တို့၏ စာများ စက်နှစ်ခုလုံးတွင် ကျန်နေမည်။ { $name } ကို ပြန်ထည့်လျှင် ဒီမှာ ပြန်တွေ့ရမည်။
people-remove-revoked = ပယ်ဖျက်ပြီးသော သော့ကို ပြန်ထည့်၍မရသဖြင့် စကားဝိုင်းသည် စာရင်းမှ အပြီးပျောက်မည်။ မက်ဆေ့ချ်များသည် ဤကွန်ပျူတာတွင် ကျန်ရှိမည်။ ဆက်ဖတ်လိုလျှင် စကားဝိုင်းကို မော်ကွန်းသိမ်းပါ။
people-remove-draft = မပို့ရသေးသော သင့်မူကြမ်းကို ဖျက်ပါမည်။
people-remove-go = { $name } ကို ဖယ်ရှားရန်

people-block-title = { $name } ကို ပိတ်ဆို့မလား။
people-block-in = { $name } ရေးသမျှ သင့်ထံ မရောက်ပါ။ သင်လည်း { $name } ထံ စာရေး၍ မရပါ။
people-block-told = သူ့ကို အသိမပေးပါ။ ဒါပေမဲ့ ဘာမှ မရောက်တာကို သူ သတိထားမိနိုင်သည်။
people-block-sent = ပို့ပြီးသားစာများကို ပြန်မရုပ်သိမ်းပါ။ ၎င်းတို့ { $name } ထံ ရောက်နိုင်သေးသည်။ အခြားသူများထံ သင်ပို့သော ကုဒ်ဝှက်ထားသည့်စာများကိုလည်း သူ သယ်ထားနိုင်သေးသော်လည်း ဖတ်၍မရပါ။
people-block-kept = သင့်စာများ ကျန်နေမည်။ { $name } ကို အချိန်မရွေး ပြန်ဖွင့်ပေးနိုင်သည်။ အဲဒီအချိန်အထိ သူ ရေးထားသည်များ ရောက်လာနိုင်သေးသည်။
people-block-go = { $name } ကို ပိတ်ဆို့ရန်

people-sheet-title = သင့်ပြန်လည်ရယူရေးစာရွက်
people-sheet-text = ပုံနှိပ်ပါ၊ သိမ်းပါ သို့မဟုတ် ရေးမှတ်ပြီး ဤကွန်ပျူတာနှင့် ခွဲထားပါ။ ရသူတိုင်း သင့်နေရာကို ယူနိုင်သည်။ ထပ်မပြတော့ပါ။
people-sheet-pending = အတည်မပြုမချင်း ဘာမှ မပြောင်းလဲပါ။
people-sheet-confirm = လုံခြုံစွာ သိမ်းပြီးပြီ

contact-title = အဆက်အသွယ်အသေးစိတ်
contact-open-chat = စကားဝိုင်းဖွင့်ရန်
contact-safety-number = လုံခြုံရေးနံပါတ်
contact-verified = အတည်ပြုပြီး
contact-unverified = အတည်မပြုရသေး
contact-mute = အသိပေးချက်များ ပိတ်ရန်
contact-no-relay = ရီလေးမရှိပါ
contact-copy-relay = ရီလေးလိပ်စာကို ကူးရန်
contact-no-relay-means = စာများ တိုက်ရိုက် သို့မဟုတ် ဘုံအဆက်အသွယ်မှတစ်ဆင့် ရောက်သည်။
contact-relay-untried = မစမ်းရသေးပါ
contact-relay-reached = နောက်ဆုံး စမ်းစဉ်က ဆက်သွယ်ရသည်
contact-added = ထည့်သည့်ရက် - { $date }

people-migrating = စကားဝိုင်းမှတ်တမ်းကို အပ်ဒိတ်လုပ်နေသည်
people-migrating-text = အပ်ဒိတ်ပြီးနောက် တစ်ကြိမ်သာ လုပ်သည်။ ပြတ်တောက်သွားလည်း ဘာမျှ မဆုံးရှုံးပါ။
