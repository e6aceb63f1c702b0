# model-translated

settings-save = သိမ်းရန်

settings-restart = တချို့အပြောင်းအလဲများ torTalk ပြန်ဖွင့်မှ အသက်ဝင်မည်။
settings-restart-now = torTalk ကို ပြန်ဖွင့်ရန်
settings-restart-other = ဒီဝင်းဒိုးအတွက် torTalk ကို တခြားပရိုဂရမ်က ဖွင့်ထားသည်။ တချို့အပြောင်းအလဲများ အဲဒီပရိုဂရမ် ပြန်ဖွင့်မှ အသက်ဝင်မည်။

settings-name = သင့်အမည်
settings-name-means = ဒီအမည်နှင့် ဒီအရောင်များကို လူများ မြင်ရသည်
settings-name-long = အမည်အတွက် ရှည်လွန်းသည်
settings-name-letters = ဘယ်သူမှ မမြင်ရသော စာလုံး ပါနေသည်
settings-no-name = အမည် မရှိသေးပါ

settings-people = လူများ
settings-visible = ဒီမှာ ကျွန်ုပ်ကို ဘယ်သူ မြင်နိုင်သလဲ
settings-visible-also = ဖျောက် ဝှက် မမြင်ရ ကိုယ်ရေးကိုယ်တာ မြင်ရ
settings-visible-everyone = လူတိုင်း
settings-visible-contacts = အဆက်အသွယ်များ
settings-visible-nobody = ဘယ်သူမှ
settings-visible-everyone-means = ဒီ Wi-Fi ပေါ်ရှိ torTalk သုံးသူတိုင်း သင့်အမည်ကို မြင်ရသည်။
settings-visible-contacts-means = သင်မည်သူဖြစ်ကြောင်း အဆက်အသွယ်များသာ မြင်ရသည်။ ဤကွန်ပျူတာတွင် torTalk သုံးနေကြောင်း အခြားသူများ မြင်နိုင်သည်။
settings-visible-nobody-means = ဒီ Wi-Fi ပေါ်တွင် သင့်ကို ဘယ်သူမှ မတွေ့ပါ။ သင်လည်း ဘယ်သူ့ကိုမှ မတွေ့ပါ။
settings-visible-untrusted = လုံခြုံရေး ဖွင့်ထားပြီး ယုံကြည်သောကွန်ရက် မရှိသဖြင့် အနီးရှိ မည်သူမျှ သင့်ကို ယခု မမြင်ရပါ။
settings-carry = မိတ်ဆွေများအတွက် စာသယ်ပေးရန်
settings-carry-means = စာများကို ပိတ်ထားသဖြင့် သင် ဖတ်၍ မရပါ။ { $count ->
    [0] အခု သင့်ဆီမှာ မရှိပါ။
   *[other] အခု သင့်ဆီမှာ { $count } စောင် ရှိသည်။
}
settings-read = ဖတ်ပြီးကြောင်း အကြောင်းကြားချက်
settings-read-on = သင်ဖတ်ပြီးကြောင်း အဆက်အသွယ်များ မြင်ရသည်။
settings-read-off = စာရောက်ကြောင်းသာ အဆက်အသွယ်များ မြင်ရပြီး ဖတ်ပြီးကြောင်း မမြင်ရပါ။
settings-blocked = ပိတ်ဆို့ထားသူများ
settings-blocked-means = { $count ->
    [0] မရှိပါ
   *[other] { $count } ယောက်၊ သူတို့၏ စာများ မဝင်ပါ
}
settings-unblock = ပြန်ဖွင့်ပေးရန်

settings-computer = ဒီကွန်ပျူတာ
settings-theme = အသွင်အပြင်
settings-theme-also = အပြင်အဆင် အရောင် အမှောင် အလင်း ည
settings-theme-system = စနစ်အတိုင်း
settings-theme-light = အလင်း
settings-theme-dark = အမှောင်
settings-animations = လှုပ်ရှားမှုများ
settings-animations-also = ရွေ့လျားမှု အက်နီမေးရှင်း လျှော့
settings-animations-system = စနစ်အတိုင်း
settings-animations-on = ဖွင့်
settings-animations-off = ပိတ်
settings-size = အရွယ်အစား
settings-size-also = ချဲ့ ချုံ့ ပိုကြီး ပိုသေး စာလုံး
settings-size-means = Ctrl + နှင့် Ctrl − ဖြင့်လည်း ရသည်။
settings-language = ဘာသာစကား
settings-language-system = စနစ်အတိုင်း
settings-clock = အချိန်ပုံစံ
settings-clock-system = စနစ်အတိုင်း
settings-clock-12 = ၁၂ နာရီ
settings-clock-24 = ၂၄ နာရီ
settings-notifications = အသိပေးချက်များ
settings-notifications-also = အသံ ခေါင်းလောင်း သတိပေး စာ
settings-notifications-means = သင့်မျက်နှာပြင်ကို ကြည့်သူများ ဘာမြင်နိုင်သလဲ။
settings-notifications-all = ပို့သူနှင့် စာ
settings-notifications-names = ပို့သူသာ
settings-notifications-hidden = အမည် မပြပါ
settings-notifications-off = မပြပါ
settings-autostart = ကွန်ပျူတာ ဖွင့်တိုင်း စတင်ရန်
settings-background = ဝင်းဒိုး ပိတ်လည်း ဆက်လုပ်ရန်
settings-background-means = စာများ ဝင်လာပြီး မိတ်ဆွေများအတွက်လည်း သယ်ပေးသည်။

settings-passphrase = စကားဝှက်
settings-passphrase-also = ပတ်စ်ဝေါ့ သော့ခတ် ကာကွယ် ဝှက်
settings-passphrase-not-set = မသတ်မှတ်ရသေးပါ - ဤကွန်ပျူတာရှိသူတိုင်း သင့်စကားဝိုင်းများကို ဖတ်နိုင်သည်။
settings-passphrase-is-set = သတ်မှတ်ပြီး - torTalk ပိတ်ထားစဉ် သို့မဟုတ် လော့ခ်ချထားစဉ် စကားဝိုင်းများကို ကာကွယ်ထားသည်။
settings-passphrase-other = အခြားပရိုဂရမ်က ဤပရိုဖိုင်ကို ဖွင့်ထားသည်။ စကားဝှက်ပြောင်းရန် သို့မဟုတ် torTalk ကို လော့ခ်ချရန် ၎င်းကို ပိတ်ပါ။
settings-passphrase-set = သတ်မှတ်ရန်…
settings-passphrase-change = ပြောင်းရန်…
settings-passphrase-old = လက်ရှိ စကားဝှက်
settings-passphrase-new = စကားဝှက်အသစ်
settings-passphrase-again = စကားဝှက်အသစ် ထပ်ရေးပါ
settings-passphrase-differs = နှစ်ခု မတူပါ
settings-passphrase-weak = မှန်းဆရ လွယ်သည်။ တစ်ခုနှင့်တစ်ခု မသက်ဆိုင်သော စကားလုံးအချို့ ပိုကောင်းသည်။
settings-passphrase-fair = မှန်းဆရ ခက်သည်။ နောက်ထပ် စကားလုံးတစ်လုံး ထည့်လျှင် စိတ်ချရသည်။
settings-passphrase-strong = မှန်းဆရ အလွန်ခက်သည်
settings-passphrase-lost = မေ့သွားလျှင် သင့်စကားဝိုင်းများကို ဘယ်သူမှ ပြန်ဖွင့်၍ မရတော့ပါ။
settings-passphrase-removing = စကားဝှက်မရှိလျှင် ဤကွန်ပျူတာရှိသူတိုင်း သင့်စကားဝိုင်းများကို ဖတ်နိုင်သည်။
settings-passphrase-set-now = စကားဝှက် သတ်မှတ်ရန်
settings-passphrase-change-now = စကားဝှက် ပြောင်းရန်
settings-passphrase-remove = စကားဝှက် ဖယ်ရှားရန်
settings-passphrase-remove-it = ဖယ်ရှားရန်…
settings-passphrase-show = ပြရန်
settings-passphrase-hide = ဖျောက်ရန်
settings-lock = လော့ခ်
settings-lock-now = ယခု လော့ခ်ချရန်
settings-lock-means = စကားဝှက် ပြန်မထည့်မချင်း ဘာမှ မပို့၊ မလက်ခံပါ။

settings-recovery-title = ပျောက်ဆုံး သို့မဟုတ် ခိုးခံရလျှင်
settings-recovery = ပြန်လည်ရယူရေးကုဒ်
settings-recovery-also = ပျောက် ခိုး စာရွက် သော့ စက်အသစ်
settings-recovery-none = ဒီကွန်ပျူတာ ပျောက်လျှင် သို့မဟုတ် ခိုးခံရလျှင် စာရွက်ပေါ်က ဒီကုဒ်သည် သင်ဖြစ်ကြောင်း အဆက်အသွယ်များကို သက်သေပြသည်။ သင့်တွင် မရှိသေးပါ။
settings-recovery-there = သင့်တွင် ရှိပြီးသားပါ။ စာရွက်ကို ဘယ်သူမှ မတွေ့နိုင်သည့်နေရာတွင် ဒီကွန်ပျူတာနှင့် ခွဲ၍ သိမ်းပါ။
settings-recovery-other = ဒီဝင်းဒိုးအတွက် torTalk ကို တခြားပရိုဂရမ်က ဖွင့်ထားသည်။ အဲဒါကို အရင်ပိတ်ပါ။
settings-recovery-make = ပြုလုပ်ရန်
settings-recovery-another = နောက်တစ်ခု…
settings-recovery-another-means = ပထမကုဒ်ကို သိသော အဆက်အသွယ်များသည် တခြားကုဒ်ကို မယုံပါ။ စာရွက် ပျောက်မှသာ နောက်တစ်ခု ပြုလုပ်ပါ။ ယခုမှစ၍ ထည့်သောသူများအတွက် သုံးနိုင်သည်။
settings-recovery-another-now = နောက်ကုဒ်တစ်ခု ပြုလုပ်ရန်
settings-recovery-code = ပြန်လည်ရယူရေးကုဒ်
settings-recovery-address = ကျွန်ုပ်၏ လိပ်စာ
settings-recovery-begin = ဘာလုပ်ရမလဲ…
settings-recovery-group = အုပ်စု { $group } ကို ပြန်ကြည့်ပါ
settings-recovery-wrong = အုပ်စုအားလုံးကို သင့်စာရွက်နှင့် တိုက်ကြည့်ပါ
settings-stolen = တခြားသူက ကျွန်ုပ်အဖြစ် စာရေးနိုင်နေသည်
settings-stolen-means = ဒီကွန်ပျူတာသည် သူများလက်ထဲ ရောက်ခဲ့သည် သို့မဟုတ် တစ်ယောက်ယောက်တွင် သင့်ပရိုဖိုင်မိတ္တူ ရှိသည်။
settings-stolen-none = သင်ဖြစ်ကြောင်း အဆက်အသွယ်များကို သက်သေပြစရာ မရှိပါ။ တစ်ယောက်ချင်းကို ကိုယ်တိုင်ပြောပြီး ပရိုဖိုင်အသစ်ဖြင့် စပါ။
settings-stolen-text = လိပ်စာအသစ်နှင့် ပြန်လည်ရယူရေးကုဒ်အသစ် ရပါမည်။ အဆက်အသွယ်များနှင့် စကားဝိုင်းများ ကျန်ရှိမည်။ အဆက်အသွယ်များသည် သင့်နောက်သို့ အလိုအလျောက် လိုက်ပြီး သော့ဟောင်းဖြင့် လာသူကို ငြင်းမည်။ သင့်စာရွက်ပေါ်က ကုဒ်ကို ရိုက်ပါ။
settings-stolen-now = တခြားသူကို ပိတ်ထားရန်
settings-stolen-greeting = ကျွန်ုပ်၏ သော့ဟောင်းသည် သူများလက်ထဲ ရောက်နေသည်။ ဒါက သော့အသစ်ပါ။
settings-lost = တခြားစက်တစ်ခု ပျောက်သွားသည်
settings-lost-means = အဲဒီမှာ ရှိခဲ့သော အဆက်အသွယ်များက သင့်ကို ဒီမှာ မှတ်မိမည်။
settings-lost-text = ပျောက်သွားသောစက်၏ စာရွက်ပေါ်က စာကို ရိုက်ပါ။ ပြီးလျှင် အဆက်အသွယ်များကို သူတို့၏ ဖိတ်စာဖြင့် ထည့်ပါ သို့မဟုတ် တွေ့ဆုံပါ။
settings-lost-address = စာရွက်ပေါ်က လိပ်စာ
settings-lost-now = ကျွန်ုပ်ကို မှတ်မိပါစေ

settings-further = ပိုဝေးသောနေရာ
settings-relays = ရီလေးများ
settings-relays-also = ဆာဗာ အင်တာနက်
settings-relays-none = သင့်စာများကို လူများ ပြန်ရောက်လာသည်အထိ သိမ်းထားပေးသည်။ သင့်တွင် မရှိသေးပါ။
settings-relays-means = သင့်စာများကို လူများ ပြန်ရောက်လာသည်အထိ သိမ်းထားပေးသည်။ { $count ->
    [0] အခု တစ်ခုမှ ဆက်သွယ်၍ မရပါ။
   *[other] အခု { $count } ခု ဆက်သွယ်၍ ရသည်။
}
settings-relays-most = ရီလေး အများဆုံး လေးခု ထားနိုင်သည်။
settings-relay-address = ရီလေး၏ လိပ်စာ
settings-relay-wrong = ဤသို့ ရေးပါ: https://relay.example:8443
settings-relay-plain = လမ်းတွင် တခြားသူ ခိုးနားထောင်နိုင်သည်။ https:// ဖြင့် ရေးပါ၊ သို့မဟုတ် အောက်တွင် ခွင့်ပြုပါ။
settings-relay-twice = ဤရီလေး ရှိပြီးသားဖြစ်သည်
settings-relay-add = ထည့်ရန်
settings-relay-remove = { $url } ကို ဖယ်ရှားရန်
settings-relay-key = ၎င်း၏ သော့ { $key }… ဖြင့် မှတ်ထားသည်
settings-relay-insecure = ၎င်းဆီသွားရာလမ်းတွင် တခြားသူ ခိုးနားထောင်နိုင်သည်
settings-relay-open = ကုဒ်မဝှက်သောချိတ်ဆက်မှုကို ခွင့်ပြုရန်
settings-relay-open-means = ကွန်ရက်ပေါ်ရှိ အခြားသူများက ဤရီလေးကို သင်သုံးကြောင်း မြင်ရသော်လည်း သင်ရေးသည်ကို မမြင်ရပါ။
settings-relay-adopted = { $how }။ ဖိတ်စာတစ်ခုနှင့် ပါလာသည်။
settings-relay-up = ဆက်သွယ်၍ ရသည်
settings-relay-connecting = ရှာနေသည်
settings-relay-safety = မှန်ကန်သော လက်မှတ် မရှိသဖြင့် လုံခြုံရေး ဖွင့်ထားစဉ် မသုံးပါ
settings-relay-no-tor = Tor ဖြင့်သာ ဆက်သွယ်၍ ရသည်၊ Tor က အခု အလုပ်မလုပ်ပါ
settings-relay-not-dialled = Tor ဖြင့်သာ ဆက်သွယ်၍ ရသည်၊ လုံခြုံရေး ဖွင့်ထားလျှင် သို့မဟုတ် သင်ကိုယ်တိုင် ထည့်ထားသော ရီလေးများအတွက် Tor ကို သုံးသည်
settings-relay-refused = လောလောဆယ် အဲဒီမှာ ရီလေး မရှိပါ
settings-relay-silent = မဖြေပါ
settings-relay-no-way = ဒီကွန်ရက်မှ ၎င်းဆီသွားရန် လမ်း မရှိပါ
settings-relay-no-address = ဒီလိပ်စာကို ဘယ်သူမှ မသိပါ။ မှန်အောင် ရေးထားသလား ကြည့်ပါ။
settings-relay-unreachable = ဆက်သွယ်၍ မရပါ
settings-relay-other-key = သော့သည် အရင်ကနှင့် မတူပါ။ မယုံကြည်ခင် ၎င်းကို ထားရှိသူကို မေးပါ။
settings-relay-no-relay = အဲဒီမှာ ဖြေနေသည်က ရီလေး မဟုတ်ပါ
settings-relay-not-private = လမ်းတွင် တခြားသူ ခိုးနားထောင်နိုင်သဖြင့် မသုံးပါ
settings-relay-clock = ဒီကွန်ပျူတာ၏ နာရီ မမှန်သဖြင့် ၎င်း၏ လက်မှတ်ကို မစစ်နိုင်ပါ။ နာရီကို မှန်အောင် ပြင်ပါ။
settings-relay-expired = ၎င်း၏ လက်မှတ် သက်တမ်းကုန်သွားပြီ။ ဒီကွန်ပျူတာ၏ နာရီ မှန်သလား ကြည့်ပါ။ မှန်လျှင် ၎င်းကို ထားရှိသူအား လက်မှတ် သက်တမ်းတိုးရန် ပြောပါ။
settings-relay-not-yet-valid = ၎င်း၏ လက်မှတ် အသုံးမဝင်သေးပါ။ ၎င်းကို ထားရှိသူအား နာရီ မှန်သလား မေးပါ။
settings-relay-other-name = ၎င်း၏ လက်မှတ်သည် အခြားအမည်အတွက် ဖြစ်သည်။ လိပ်စာကို ရထားသည့်အတိုင်း တိတိကျကျ ရေးပါ။
settings-relay-unknown-issuer = ဒီကွန်ပျူတာ ယုံကြည်သူ တစ်ဦးမျှ ၎င်း၏ လက်မှတ်ကို အာမမခံပါ။ ၎င်းကို ထားရှိသူထံမှ အခြားလက်မှတ် သို့မဟုတ် onion လိပ်စာ တောင်းပါ။
settings-relay-no-tls = လမ်းကို ကုဒ်ဖြင့် မကာကွယ်သဖြင့် တခြားသူ ခိုးနားထောင်နိုင်သည်။ လိပ်စာ မှန်သလား ကြည့်ပါ၊ သို့မဟုတ် onion လိပ်စာ တောင်းပါ။
settings-relay-other-tls = ၎င်း၏ ကုဒ်စနစ် ဟောင်းလွန်းသည်။ ၎င်းကို ထားရှိသူအား အသစ်တင်ရန် ပြောပါ။
settings-relay-in-the-clear = http:// ဖြင့်ဆိုလျှင် လမ်းတွင် တခြားသူ ခိုးနားထောင်နိုင်သဖြင့် မသုံးပါ။ လက်မှတ် ရှိလျှင် https:// ဖြင့် ရေးပါ။
settings-relay-no-authorities = ဒီကွန်ပျူတာက ဘယ်လက်မှတ်ကိုမျှ မယုံကြည်ပါ။ ca-certificates ပက်ကေ့ချ်ဖြင့် ထည့်သွင်းပါ။
settings-relay-full = လူသစ် လက်မခံတော့ပါ။ အခြား ရီလေးကို သုံးပါ သို့မဟုတ် ၎င်းကို ထားရှိသူကို မေးပါ
settings-ways = ချိတ်ဆက်မှုများ သွားရာလမ်း
settings-way-onion = Tor ကို ဖြတ်သည်၊ နှစ်ဖက်စလုံး ဖုံးကွယ်ထားသည်
settings-way-tor = Tor ကို ဖြတ်သည်
settings-way-network = ဒီ Wi-Fi ပေါ်တွင်
settings-way-direct = ပွင့်လင်းသော အင်တာနက်မှ၊ သင့်တည်နေရာကို တခြားသူ မြင်ရသည်
settings-way-other = တခြားလမ်းမှ
settings-way-down = မချိတ်ဆက်ထားပါ။ { $way }
settings-other-ways = Tor ၏ တခြားလမ်းများမှ သွားရန်
settings-tor-off = အခု မသုံးပါ
settings-tor-starting = ပြင်ဆင်နေသည် · { $percent } %
settings-tor-private = အလုပ်လုပ်သည်၊ torTalk က ဖွင့်ထားသည်
settings-tor-running = အလုပ်လုပ်သည်၊ { $at } တွင်
settings-tor-fails = ချိတ်ဆက်မထားပါ
settings-service = ရီလေး မပါဘဲ
settings-service-up = အဆက်အသွယ်များက သင့်ကို Tor ဖြင့် ဆက်သွယ်နိုင်သည်။
settings-service-soon = မကြာမီ အဆက်အသွယ်များက သင့်ကို Tor ဖြင့် ဆက်သွယ်နိုင်မည်။
settings-service-relays = အဆက်အသွယ်များက သင့်ကို ရီလေးများဖြင့်သာ ဆက်သွယ်နိုင်သည်- ဒီ Tor က ဒီထက် ခွင့်မပြုပါ။
settings-last-error = နောက်ဆုံး အဆင်မပြေခဲ့သည်
settings-networks = ကွန်ရက်များ
settings-networks-means = လုံခြုံရေး ဖွင့်ထားစဉ် သင် ယုံကြည်သော Wi-Fi ပေါ်တွင်သာ လူများက သင့်ကို တွေ့နိုင်ပြီး သင်ကလည်း သူတို့ကို တွေ့နိုင်သည်။
settings-trust = { $name } ကို ယုံကြည်ရန်
settings-bridges = တံတားများ
settings-bridges-means = Tor ကို ပိတ်ထားသော ကွန်ရက်များအတွက် Tor သို့ ဝင်ရာလမ်းများ။ { $page } မှ ယူပြီး ဒီမှာ ကူးထည့်ပါ။
settings-bridge-wrong = ဒီထဲတွင် တံတား မရှိပါ။ တံတားတွင် 192.0.2.7:443 ကဲ့သို့ လိပ်စာ ပါသည်

settings-advanced = အဆင့်မြင့်
settings-more-means = ပေါ့တ်၊ ကွန်ရက်များ၊ လူများ၏ လိပ်စာ
settings-port = ပေါ့တ်
settings-port-any = အားနေသည့် ဘယ်ပေါ့တ်မဆို
settings-port-means = torTalk သည် ပို့တ် { $port } တွင် နားထောင်နေသည်။
settings-port-none = torTalk သည် မည်သည့်ပို့တ်တွင်မျှ နားမထောင်ပါ။
settings-port-wrong = ပေါ့တ်သည် 1024 မှ 65535 အတွင်း ဂဏန်း ဖြစ်သည်
settings-interfaces = သင့်တော်သော ကွန်ရက်အားလုံး သုံးရန်
settings-interfaces-on = တန်နယ်နှင့် ဗာချူရယ်ကွန်ရက်များမှလွဲ၍ အားလုံးကို သုံးသည်။
settings-interfaces-off = အောက်တွင် ရွေးထားသော ကွန်ရက်များကိုသာ သုံးသည်။
settings-interface-gone = လောလောဆယ် မရှိပါ
settings-peers = ပုံသေလိပ်စာရှိသူများ
settings-peers-means = လူများ အလိုလို မတွေ့နိုင်သော ကွန်ရက်အတွက်။
settings-peer-address = လိပ်စာနှင့် ပေါ့တ်
settings-peer-wrong = ဤသို့ ရေးပါ: 192.168.1.7:45454
settings-peer-add = ထည့်ရန်
settings-peer-remove = { $address } ကို ဖယ်ရှားရန်
settings-hello = နှုတ်ဆက်စာ ရောက်ကြောင်း သူစိမ်းများကို အသိပေးရန်
settings-hello-on = တောင်းဆိုချက် ရောက်ကြောင်း သူစိမ်းများ မြင်ရသည်။
settings-hello-off = သင်လက်မခံမချင်း သူစိမ်းများ အကြောင်းကြားချက် မရပါ။

settings-about = torTalk အကြောင်း
settings-folder = သင့်စကားဝိုင်းများ ရှိရာနေရာ
settings-folder-show = ပြရန်
settings-version = ဗားရှင်း { $version }
settings-credits = တခြားသူများ ဖန်တီးထားသည်များ
settings-credits-own = torTalk ကို ဒီလိုင်စင် သို့မဟုတ် ဟိုလိုင်စင်ဖြင့် ကြိုက်သလို လွတ်လပ်စွာ သုံးနိုင်သည်
settings-credits-others = ဖောင့်များနှင့် ပုံများ
settings-credits-parts = တခြားသူများ ရေးထားသော အပိုင်းများ

settings-network = ဘာကြောင့် ဘယ်သူ့ကိုမှ မမြင်ရသလဲ။
settings-network-looking = ဝန်းကျင်ကို ကြည့်နေသည်
settings-network-again = ထပ်ကြည့်ရန်
settings-network-add = ဖိတ်စာဖြင့် လူထည့်ရန်
settings-network-looked = အခုလေးတင် စစ်ကြည့်ခဲ့သည်များ
settings-network-people = { $count ->
   *[other] လူ { $count } ယောက်ကို မြင်ရသည်
}
settings-network-fine = ဒီကွန်ပျူတာနှင့် ၎င်း၏ ကွန်ရက်တွင် အတားအဆီး မရှိပါ။
settings-network-nobody = ဒီမှာ တခြားသူ မရှိပါ
settings-network-alone = အတားအဆီး မရှိပါ။ ဒီ Wi-Fi ပေါ်တွင် torTalk ဖွင့်သူတိုင်း အလိုလို ပေါ်လာမည်။
settings-network-now = အခုလောလောဆယ်
settings-network-friends = ဒီမှာရှိသော အဆက်အသွယ်များ
settings-network-no-friend = လောလောဆယ် ဘယ်သူမှ မရှိပါ
settings-network-strangers = { $count ->
    [0] ဒီမှာ တခြားလူ မရှိပါ
   *[other] ဒီမှာ နောက်ထပ် { $count } ယောက် ရှိသည်
}
settings-network-relays = { $all } ခုအနက် { $up } ခု ဆက်သွယ်၍ ရသည်
settings-network-carried = { $count ->
    [0] တခြားသူများအတွက် ဘာမှ သယ်မထားပါ
   *[other] တခြားသူများအတွက် စာ { $count } စောင် သယ်ထားသည်
}
settings-network-waiting = { $count ->
    [0] သင့်စာအားလုံး လမ်းတွင် ရှိသည် သို့မဟုတ် ရောက်ပြီ။
   *[other] သင့်စာ { $count } စောင် ဒီကွန်ပျူတာတွင်သာ ရှိသေးသည်။
}
