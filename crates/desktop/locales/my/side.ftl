# model-translated

side-add = လူထည့်ရန်
side-profile = သင့်ပရိုဖိုင်
side-somebody = လူသစ်

side-says-hello = နှုတ်ဆက်နေသည်
side-ask-more = { $count ->
   *[other] နောက်ထပ် { $count } ယောက် နှုတ်ဆက်နေသည်
}

side-draft = မပို့ရသေးသော စာ:
side-unsent = မပို့နိုင်ခဲ့ပါ:
side-needs-update = ပိုသစ်သော torTalk လိုသည်
side-nothing-yet = ဘာမှ မရေးရသေးပါ
side-not-accepted = ပြန်မဖြေသေးပါ

side-unread = { $count ->
   *[other] စာအသစ် { $count } စောင်
}
side-muted = အသံပိတ်ထားသည်
side-here = အခု အနီးနားမှာ ရှိသည်
side-verified = ဂဏန်းများ တိုက်စစ်ပြီး
side-asks = အဆက်အသွယ် ဖြစ်ချင်သည်

side-nearby = အနီးနား
side-say-hello = နှုတ်ဆက်ရန်
side-add-back = ထည့်ရန်
side-nobody-near = လောလောဆယ် တခြားသူ မရှိပါ
side-looking = ဒီ Wi-Fi ပေါ်တွင် ရှာနေသည်။ torTalk ဖွင့်သူတိုင်း ဒီမှာ ပေါ်လာမည်။
side-hidden = သင့်ကို ဘယ်သူမှ မမြင်ရအောင် ရွေးထားသည်။ ဒါကြောင့် ဒီမှာလည်း ဘယ်သူမှ မပေါ်ပါ။
side-change = ပြောင်းရန်
side-why-nobody = ဘာကြောင့် ဘယ်သူ့ကိုမှ မမြင်ရသလဲ။
side-near-below = { $count ->
   *[other] အနီးနားတွင် လူသစ် { $count } ယောက်
}

side-people = လူများ
side-messages = စာများ
side-searching = သင့်စာများထဲတွင် ရှာနေသည်
side-nothing-found = ဒီစကားလုံးများ ပါသော စာ မရှိပါ
side-nobody-found = ဒီအမည်နှင့် ဘယ်သူမှ မရှိပါ
side-you = သင်:

side-menu = { $name } အတွက် လုပ်နိုင်သည်များ
side-really = ဒါ တကယ် { $name } လား။
side-rename = အမည်ပြောင်းရန်
side-mute = အသံပိတ်ရန်
side-unmute = အသံပြန်ဖွင့်ရန်
side-block = ပိတ်ဆို့ရန်…
side-remove = အဆက်အသွယ်မှ ဖယ်ရှားရန်…

side-safety = လုံခြုံရေး
side-safety-off = ပိတ် · ရီလေးက IP မြင်ရ
side-safety-idle = ပိတ် · Tor မသုံးပါ
side-safety-starting = ဘာမှ မထွက်သေးပါ · { $percent } %
side-safety-on = ဖွင့် · ရီလေးက တည်နေရာ မမြင်ရ
side-safety-local = Tor မရ · ဒေသကွန်ရက်သာ
side-safety-later = မရသေးပါ · torTalk ကို ပြန်ဖွင့်ပါ
side-safety-failed = Tor မရ · ဘာမှမပို့ပါ

side-safety-off-means = လုံခြုံရေးသည် ဒေသကွန်ရက်မှ ထွက်သမျှကို Tor မှတစ်ဆင့် ပို့ပြီး သင့် IP လိပ်စာကို ရီလေးများနှင့် အဆက်အသွယ်များထံမှ ဖုံးကွယ်သည်။ စာများ ပိုကြာမည်ဖြစ်ပြီး အနီးရှိသူများကို ယုံကြည်သောကွန်ရက်များတွင်သာ ရှာသည်။
side-safety-on-means = ဒီ Wi-Fi ပြင်ပသို့ ထွက်သမျှသည် Tor ကို ဖြတ်သွားသည်။ Tor က ဘယ်နေရာက လာသည်ကို ဖုံးကွယ်ပေးသည်။
side-safety-later-means = ဒီဝင်းဒိုးအတွက် torTalk ကို တခြားပရိုဂရမ်က ဖွင့်ထားသည်။ အဲဒီပရိုဂရမ်ကို ပြန်ဖွင့်သည်နှင့် လုံခြုံရေး အသက်ဝင်မည်။
side-safety-starting-means = Tor အဆင်သင့် မဖြစ်မချင်း ဒီ Wi-Fi ပြင်ပသို့ ဘာမှ မထွက်ပါ။
side-safety-no-tor = Tor ချိတ်ဆက်မထားပါ
side-safety-turn-off = ပိတ်ရန်
side-safety-turn-on = ဖွင့်ရန်
side-safety-turning-on = မဖွင့်ရသေးပါ · ခဏစောင့်ပါ
side-safety-turning-off = ပိတ်နေသည် · ခဏစောင့်ပါ
side-safety-turning-on-means = သင့်တည်နေရာကို ပြသော ချိတ်ဆက်မှုများကို ပိတ်နေသည်။
side-safety-turning-off-means = အသက်ဝင်နေဆဲဖြစ်သည်။ ပိတ်သည်နှင့် သင် ဘယ်နေရာက ချိတ်ဆက်သည်ကို ရီလေးများ မြင်ရမည်။
side-safety-failed-means = Tor အလုပ်မလုပ်မချင်း ဒီ Wi-Fi ပြင်ပသို့ ဘာမှ မထွက်ပါ။
side-safety-details = အသေးစိတ်
side-untrusted = လုံခြုံရေး ဖွင့်ထားသဖြင့် သင် မယုံကြည်သော Wi-Fi ပေါ်တွင် ဘယ်သူ့ကိုမှ မရှာပါ။
side-trust = ဒီ Wi-Fi ကို ယုံကြည်ရန်

side-palette = ဘယ်သူလဲ၊ ဘာလဲ။
side-palette-nothing = ဒီအမည်နှင့် ဘယ်သူမှ၊ ဘာမှ မရှိပါ
side-palette-safety-on = လုံခြုံရေး ဖွင့်ရန်
side-palette-safety-off = လုံခြုံရေး ပိတ်ရန်
side-palette-copy-invite = ကိုယ့်ဖိတ်စာ ကူးယူရန်
side-palette-quit = torTalk မှ ထွက်ရန်

side-keys = ခလုတ်များ
side-keys-find = လူ သို့မဟုတ် လုပ်စရာ ရှာရန်
side-keys-search = ဒီစကားဝိုင်းတွင် ရှာရန်
side-keys-next = အပေါ်က၊ အောက်က စကားဝိုင်း
side-keys-first = ပထမ စကားဝိုင်း ကိုးခု
side-keys-send = ပို့ရန်
side-keys-line = စာကြောင်းသစ် စရန်
side-keys-again = အကွက်အလွတ်တွင်: နောက်ဆုံး မထွက်သွားသော စာ
side-keys-through = အားလုံးကို တစ်ခုပြီးတစ်ခု သွားရန်
side-keys-close = ဖွင့်ထားသည်ကို ပိတ်ပြီး နောက်သို့ ပြန်ရန်
side-keys-size = ပိုကြီး၊ ပိုသေး၊ 100 %
side-keys-this = ဒီစာရင်း

side-elsewhere = သင့် torTalk ကို အခြားကွန်ပျူတာတွင်လည်း ဖွင့်ထားသည်။ စာတစ်စောင်စီသည် တစ်လုံးသို့သာ ရောက်သည်။ တစ်လုံးတွင် torTalk မှ ထွက်ပါ။
side-elsewhere-before = သင့် torTalk ကို အခြားကွန်ပျူတာတွင် သုံးခဲ့သည်၊ သို့မဟုတ် မိတ္တူအဟောင်းကို ပြန်ထားခဲ့သည်။ ကွန်ပျူတာတစ်လုံးတည်းတွင်သာ သုံးပါ။ စာတစ်စောင်စီသည် တစ်လုံးသို့သာ ရောက်သည်။
side-drafts-unsaved = မူကြမ်းများ ရှည်လွန်း၍ မသိမ်းနိုင်ပါ၊ ထွက်လျှင် ပျောက်ပါမည်။ အချို့ကို ပို့ပါ သို့မဟုတ် တိုအောင်လုပ်ပါ။
side-key-change = စကားဝိုင်းများကို သော့အသစ်ဖြင့် ကုဒ်ဝှက်နေသည် - { $percent } %
side-key-replaced = သော့အသစ် ရပါပြီ။ ဆက်သွယ်မိသည်နှင့် အဆက်အသွယ်များ ပြောင်းသုံးပါမည်။ ယခု စကားဝှက်အသစ် သတ်မှတ်ပါ၊ အရန်အသစ် ယူပါ၊ ပြန်လည်ရယူရေးစာရွက်ဟောင်းကို ဖျက်ဆီးပါ။
side-sheet-void = သင်ပယ်ဖျက်ခဲ့သော ပြန်လည်ရယူရေးစာရွက် အကျုံးမဝင်ပါ။ ပြုလုပ်ထားသော မိတ္တူများကို ဖျက်ပါ။
