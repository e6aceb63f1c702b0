# model-translated

side-add = အဆက်အသွယ် ထည့်ရန်
side-profile = သင့်ပရိုဖိုင်
side-somebody = အမည်မသိသူ

side-says-hello = အဆက်အသွယ် တောင်းဆိုချက်
side-ask-more = { $count ->
   *[other] နောက်ထပ် တောင်းဆိုချက် { $count } ခု
}

side-draft = မပို့ရသေးသော စာ:
side-unsent = မပို့နိုင်ခဲ့ပါ:
side-needs-update = ပိုသစ်သော torTalk လိုသည်
side-nothing-yet = စာ မရှိသေးပါ
side-not-accepted = တောင်းဆိုချက် စောင့်ဆိုင်းဆဲ

side-unread = { $count ->
   *[other] မဖတ်ရသေးသော စာ { $count } စောင်
}
side-muted = အသံပိတ်ထားသည်
side-here = ချိတ်ဆက်ထားသည်
side-verified = အတည်ပြုပြီး
side-asks = အဆက်အသွယ် တောင်းဆိုချက်

side-nearby = အနီးနား
side-say-hello = နှုတ်ဆက်ရန်
side-add-back = ထည့်ရန်
side-nobody-near = အနီးနားတွင် တခြားသူ မရှိပါ
side-looking = သင့်ကွန်ရက်တွင် torTalk ဖွင့်သူများကို ဤနေရာတွင် ပြပါမည်။
side-hidden = သင့်ကို ဘယ်သူမှ မမြင်ရအောင် ရွေးထားသည်။ ဒါကြောင့် ဒီမှာလည်း ဘယ်သူမှ မပေါ်ပါ။
side-contacts-only = အဆက်အသွယ်များသာ သင့်ကို မြင်ရသဖြင့် အနီးရှိ အခြားသူများကို မပြပါ။
side-change = မြင်နိုင်မှု ပြောင်းရန်
side-why-nobody = ကွန်ရက် စစ်ဆေးမှု
side-near-below = { $count ->
   *[other] အနီးနားတွင် လူသစ် { $count } ယောက်
}

side-people = လူများ
side-messages = စာများ
side-searching = သင့်စာများထဲတွင် ရှာနေသည်
side-nothing-found = စာ မတွေ့ပါ
side-removed-found = ဖယ်ရှားထားသော အဆက်အသွယ်များနှင့် စကားဝိုင်းများမှ ရလဒ်များကို ဖျောက်ထားသည်။
side-nobody-found = လူ မတွေ့ပါ
side-you = သင်:

side-menu = { $name } အတွက် လုပ်နိုင်သည်များ
side-really = { $name } ကို အတည်ပြုရန်
side-rename = အမည်ပြောင်းရန်
side-mute = အသံပိတ်ရန်
side-unmute = အသံပြန်ဖွင့်ရန်
side-block = ပိတ်ဆို့ရန်…
side-remove = အဆက်အသွယ်မှ ဖယ်ရှားရန်…

side-safety = လုံခြုံရေး
side-safety-off = ပိတ် · ရီလေးက IP မြင်ရ
side-safety-idle = ပိတ် · Tor မသုံးပါ
side-safety-onion = ပိတ် · onion ရီလေးများသာ Tor ကို သုံးသည်
side-safety-starting = ပို့ခြင်း ရပ်ထား · Tor { $percent } %
side-safety-starting-local = ဒေသတွင်းသာ · Tor { $percent } %
side-safety-on = ဖွင့် · အင်တာနက်တွင် IP ဖုံးထား
side-safety-local = Tor မရ · ဒေသကွန်ရက်သာ
side-safety-later = မရသေးပါ · torTalk ကို ပြန်ဖွင့်ပါ
side-safety-failed = Tor မရ · စာ မထွက်ပါ

side-safety-off-means = လုံခြုံရေးသည် ဒေသကွန်ရက်မှ ထွက်သမျှကို Tor မှတစ်ဆင့် ပို့ပြီး သင့် IP လိပ်စာကို ရီလေးများနှင့် အဆက်အသွယ်များထံမှ ဖုံးကွယ်သည်။ စာများ ပိုကြာမည်ဖြစ်ပြီး အနီးရှိသူများကို ယုံကြည်သောကွန်ရက်များတွင်သာ ရှာသည်။
side-safety-on-means = ဒေသတွင်းကွန်ရက် ပြင်ပသို့ ထွက်သမျှ Tor ကို ဖြတ်သွားပြီး သင့် IP လိပ်စာကို ဖုံးကွယ်ပေးသည်။
side-safety-later-means = အခြား torTalk ပရိုဂရမ်တစ်ခုက ဤပရိုဖိုင်ကို သုံးနေသည်။ အဲဒီပရိုဂရမ်ကို ပြန်ဖွင့်သည်နှင့် လုံခြုံရေး အသက်ဝင်မည်။
side-safety-starting-means = Tor အသင့်မဖြစ်မီ ဒေသတွင်းကွန်ရက် ပြင်ပသို့ ချိတ်ဆက်မှု မပြုပါ။
side-safety-no-tor = Tor ချိတ်ဆက်မထားပါ
side-safety-turn-off = ပိတ်ရန်
side-safety-turn-on = ဖွင့်ရန်
side-safety-turning-on = မဖွင့်ရသေးပါ · ခဏစောင့်ပါ
side-safety-turning-off = ပိတ်နေသည် · ခဏစောင့်ပါ
side-safety-turning-on-means = သင့် IP လိပ်စာ ပေါ်နိုင်သော ချိတ်ဆက်မှုများကို ပိတ်နေသည်။
side-safety-turning-off-means = လုံခြုံရေး ဖွင့်ထားဆဲဖြစ်သည်။ ပိတ်ပြီးလျှင် ရီလေးများ သင့် IP လိပ်စာကို မြင်ရမည်။
side-safety-failed-means = Tor မချိတ်ဆက်မီ ဒေသတွင်းကွန်ရက် ပြင်ပသို့ ချိတ်ဆက်မှု မပြုပါ။
side-safety-details = အသေးစိတ်
side-untrusted = လုံခြုံရေး ဖွင့်ထားသဖြင့် သင် မယုံကြည်သော ကွန်ရက် ပေါ်တွင် ဘယ်သူ့ကိုမှ မရှာပါ။
side-relays-down = သင့်ရီလေး တစ်ခုမျှ အလုပ်မလုပ်ပါ။ ၎င်းတို့မှတစ်ဆင့် ပို့သောစာများ နောက်ကျမည်။
side-trust = ဒီကွန်ရက် ကို ယုံကြည်ရန်

side-palette = လူ၊ လုပ်ဆောင်ချက်နှင့် ဆက်တင် ရှာရန်
side-palette-nothing = ရလဒ် မရှိပါ
side-palette-safety-on = လုံခြုံရေး ဖွင့်ရန်
side-palette-safety-off = လုံခြုံရေး ပိတ်ရန်
side-palette-copy-invite = ကိုယ့်ဖိတ်စာ ကူးယူရန်
side-palette-quit = torTalk မှ ထွက်ရန်

side-keys = ကီးဘုတ် ဖြတ်လမ်းများ
side-keys-find = လူ၊ လုပ်ဆောင်ချက်နှင့် ဆက်တင် ရှာရန်
side-keys-search = ဒီစကားဝိုင်းတွင် ရှာရန်
side-keys-next = ယခင် သို့မဟုတ် နောက် စကားဝိုင်း
side-keys-first = စကားဝိုင်း 1 မှ 9 သို့ သွားရန်
side-keys-send = ပို့ရန်
side-keys-line = စာကြောင်းသစ် စရန်
side-keys-again = သင့်နောက်ဆုံးစာကို ပြင်ရန် (အကွက်အလွတ်တွင်)
side-keys-through = နောက် သို့မဟုတ် ယခင် ခလုတ်
side-keys-close = ပိတ်ရန် သို့မဟုတ် နောက်ပြန်ရန်
side-keys-size = ချဲ့ရန်၊ ချုံ့ရန်၊ မူလအရွယ်
side-keys-this = ကီးဘုတ် ဖြတ်လမ်းများ ပြရန်

side-elsewhere = သင့် torTalk ကို အခြားကွန်ပျူတာတွင်လည်း ဖွင့်ထားသည်။ စာတစ်စောင်စီသည် တစ်လုံးသို့သာ ရောက်သည်။ တစ်လုံးတွင် torTalk မှ ထွက်ပါ။
side-elsewhere-before = သင့် torTalk ကို အခြားကွန်ပျူတာတွင် သုံးခဲ့သည်၊ သို့မဟုတ် မိတ္တူအဟောင်းကို ပြန်ထားခဲ့သည်။ ကွန်ပျူတာတစ်လုံးတည်းတွင်သာ သုံးပါ။ စာတစ်စောင်စီသည် တစ်လုံးသို့သာ ရောက်သည်။
side-drafts-unsaved = မူကြမ်းများ ရှည်လွန်း၍ မသိမ်းနိုင်ပါ၊ ထွက်လျှင် ပျောက်ပါမည်။ အချို့ကို ပို့ပါ သို့မဟုတ် တိုအောင်လုပ်ပါ။
side-drafts-failed = မူကြမ်းများနှင့် မပို့ရသေးသော မက်ဆေ့ချ်များကို ယခု မသိမ်းနိုင်ပါ။ torTalk ကို ပိတ်လျှင် သို့မဟုတ် လော့ခ်ချလျှင် ပျောက်ဆုံးပါမည်။
side-key-change = စကားဝိုင်းများကို သော့အသစ်ဖြင့် ကုဒ်ဝှက်နေသည် - { $percent } %
side-key-replaced = သော့အသစ် ရပါပြီ။ ဆက်သွယ်မိသည်နှင့် အဆက်အသွယ်များ ပြောင်းသုံးပါမည်။ ယခု စကားဝှက်အသစ် သတ်မှတ်ပါ၊ အရန်အသစ် ယူပါ၊ ပြန်လည်ရယူရေးစာရွက်ဟောင်းကို ဖျက်ဆီးပါ။
side-code-created = ပြန်လည်ရယူရေးကုဒ် အသင့်ဖြစ်ပါပြီ။ ယခင်အရန်များက ၎င်းကို လက်မခံသဖြင့် အရန်အသစ် ယူပါ။
side-lost-claimed = ကုဒ်ကို သိမ်းပြီးပါပြီ၊ သို့သော် အဆက်အသွယ်များသာ စစ်နိုင်သည်။ သူတို့ကို ပြန်ထည့်ပါ။ ကုဒ်သည် နောက်ဆုံးစာရွက်မှ မဟုတ်လျှင် သူတို့ သာမန်တောင်းဆိုချက်သာ ရမည်။ ပြီးလျှင် အရန်အသစ် ယူပါ။
side-sheet-void = သင်ပယ်ဖျက်ခဲ့သော ပြန်လည်ရယူရေးစာရွက် အကျုံးမဝင်ပါ။ ပြုလုပ်ထားသော မိတ္တူများကို ဖျက်ပါ။
