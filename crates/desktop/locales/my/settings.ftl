# model-translated

settings-restart = တချို့အပြောင်းအလဲများ torTalk ပြန်ဖွင့်မှ အသက်ဝင်မည်။
settings-restart-now = torTalk ကို ပြန်ဖွင့်ရန်
settings-restart-other = အခြား torTalk ပရိုဂရမ်တစ်ခုက ဤပရိုဖိုင်ကို သုံးနေသည်။ တချို့အပြောင်းအလဲများ အဲဒီပရိုဂရမ် ပြန်ဖွင့်မှ အသက်ဝင်မည်။

settings-own-id = သင့် torTalk ID သည် { $digits } ဖြင့် စသည်
settings-own-id-means = သင့်အမည်သည် အခြားသူ၏အမည်နှင့် ဆင်တူလျှင် ဤအရာကို မြင်ရမည်။
settings-name-long = အမည်အတွက် ရှည်လွန်းသည်
settings-name-letters = ဘယ်သူမှ မမြင်ရသော စာလုံး ပါနေသည်
settings-no-name = အမည် မရှိသေးပါ

settings-people = ကိုယ်ရေးလုံခြုံမှု
settings-visible-also = ဖျောက် ဝှက် မမြင်ရ ကိုယ်ရေးကိုယ်တာ မြင်ရ
settings-visible-everyone-means = ဒီကွန်ရက် ပေါ်ရှိ torTalk သုံးသူတိုင်း သင့်အမည်ကို မြင်ရသည်။
settings-visible-contacts-means = သင်မည်သူဖြစ်ကြောင်း အဆက်အသွယ်များသာ မြင်ရသည်။ ဤကွန်ပျူတာတွင် torTalk သုံးနေကြောင်း အခြားသူများ မြင်နိုင်သည်။
settings-visible-nobody-means = ဒီကွန်ရက် ပေါ်တွင် သင့်ကို ဘယ်သူမှ မတွေ့ပါ။ သင်လည်း ဘယ်သူ့ကိုမှ မတွေ့ပါ။ ချိတ်ဆက်ထားပြီးသော အဆက်အသွယ်များ ဆက်လက် ချိတ်ဆက်နေမည်။
settings-visible-untrusted = လုံခြုံရေး ဖွင့်ထားပြီး ယုံကြည်သောကွန်ရက် မရှိသဖြင့် အနီးရှိ မည်သူမျှ သင့်ကို ယခု မမြင်ရပါ။ ဤကွန်ပျူတာရှိ အခြားပရိုဖိုင်များကမူ မြင်နိုင်သေးသည်။
settings-visible-no-discovery = သင့်ကွန်ရက်ဆက်တင်များက ဤကွန်ရက်တွင် ရှာဖွေခြင်းကို ပိတ်ထားသဖြင့် အနီးရှိလူများကို မတွေ့နိုင်ပါ။ ဤကွန်ပျူတာ၏လိပ်စာသို့ ချိတ်ဆက်သူတိုင်းအတွက် ဤရွေးချယ်မှု အကျုံးဝင်ဆဲဖြစ်သည်။
settings-visible-no-tor = သင့်ကို မည်သူမျှ မမြင်ရအောင် ထားသဖြင့် Tor မှတစ်ဆင့် အဆက်အသွယ်များနှင့် ချိတ်ဆက်မှုအသစ်များကိုလည်း ပိတ်ထားသည်။ ချိတ်ဆက်မှု မရှိလျှင် စာများအတွက် ရီလေး သို့မဟုတ် ဆင့်ပို့ပေးမည့် ဘုံအဆက်အသွယ် လိုသည်။
settings-carry = အဆက်အသွယ်များအတွက် စာသယ်ပေးရန်
settings-carry-means = ကုဒ်ဝှက်ထားသော စာများကို သိမ်းထားပြီး လက်ခံသူသည် သင့်အဆက်အသွယ်လည်း ဖြစ်လျှင် ဆက်ပို့သည်။ သင် ဖတ်၍ မရပါ။ { $count ->
    [0] အခု သိမ်းထားသည် မရှိပါ။
   *[other] အခု { $count } စောင် သိမ်းထားသည်။
}
settings-carry-count = ဤအရေအတွက်တွင် လက်ခံပြေစာများနှင့် သော့အပ်ဒိတ်များ ပါဝင်သည်။
settings-carry-off = သိမ်းထားပြီးသော စာများကို ဆက်ပို့ပေးဦးမည်ဖြစ်သော်လည်း အသစ်များကို လက်မခံတော့ပါ။
settings-blocked-means = { $count ->
    [0] မရှိပါ
   *[other] { $count } ယောက်၊ သူတို့၏ စာများ မဝင်ပါ
}

settings-further = ချိတ်ဆက်မှုများ
settings-security = ကာကွယ်မှု
settings-computer = အထွေထွေ
settings-theme = အပြင်အဆင်
settings-theme-also = အသွင်အပြင် အရောင် အမှောင် အလင်း ည
settings-theme-system = စနစ်အတိုင်း
settings-theme-light = အလင်း
settings-theme-dark = အမှောင်
settings-animations = လှုပ်ရှားမှုများ
settings-animations-also = ရွေ့လျားမှု အက်နီမေးရှင်း လျှော့
settings-animations-system = စနစ်အတိုင်း
settings-animations-on = ဖွင့်
settings-animations-off = ပိတ်
settings-size = ဇူးမ်အဆင့်
settings-size-also = အရွယ်အစား ချဲ့ ချုံ့ ပိုကြီး ပိုသေး စာလုံး
settings-size-means = Ctrl + နှင့် Ctrl − ဖြင့်လည်း ရသည်။
settings-clock = အချိန်ပုံစံ
settings-clock-system = စနစ်အတိုင်း
settings-clock-12 = ၁၂ နာရီ
settings-clock-24 = ၂၄ နာရီ
settings-notifications-also = အသံ ခေါင်းလောင်း သတိပေး စာ
settings-notifications-means = သင့်မျက်နှာပြင်ကို မြင်သူတိုင်း ဖတ်နိုင်သည်။
settings-notifications-all = အမည်နှင့် စာ
settings-notifications-names = အမည်သာ
settings-notifications-hidden = အမည်၊ စာ မပြပါ
settings-notifications-off = ပိတ်
settings-autostart = အကောင့်ဝင်ချိန်တွင် ဖွင့်ရန်
settings-background = နောက်ခံတွင် ဆက်လုပ်ရန်
settings-background-means = ဝင်းဒိုး ပိတ်ထားလည်း စာများကို ဆက်လက် လက်ခံပြီး သယ်ပေးသည်။

settings-passphrase-also = ပတ်စ်ဝေါ့ သော့ခတ် ကာကွယ် ဝှက်
settings-passphrase-not-set = မသတ်မှတ်ရသေးပါ - ဤကွန်ပျူတာရှိသူတိုင်း သင့်စကားဝိုင်းများကို ဖတ်နိုင်သည်။
settings-passphrase-is-set = သတ်မှတ်ပြီး - torTalk ပိတ်ထားစဉ် သို့မဟုတ် လော့ခ်ချထားစဉ် စကားဝိုင်းများကို ကာကွယ်ထားသည်။
settings-passphrase-copy = သတ်မှတ်ပြီး။ { $folder } ရှိ စကားဝိုင်း မိတ္တူဟောင်းကို စကားဝှက်မပါဘဲ ဖွင့်နိုင်သည်။ မလိုတော့လျှင် ထိုဖိုင်တွဲကို ဖျက်ပါ။
settings-passphrase-old-copy = သတ်မှတ်ပြီး။ { $folder } ရှိ စကားဝိုင်း မိတ္တူဟောင်းကို ထိုစဉ်က စကားဝှက်ဖြင့် ဖွင့်နိုင်သည်။ မလိုတော့လျှင် ထိုဖိုင်တွဲကို ဖျက်ပါ။
settings-passphrase-copies = သတ်မှတ်ပြီး။ { $folder } ရှိ စကားဝိုင်း မိတ္တူဟောင်းများကို ထိုစဉ်က စကားဝှက်ဖြင့်၊ မသတ်မှတ်ခဲ့လျှင် စကားဝှက်မပါဘဲ ဖွင့်နိုင်သည်။ မလိုတော့လျှင် ထိုဖိုင်တွဲများကို ဖျက်ပါ။
settings-passphrase-other = အခြားပရိုဂရမ်က ဤပရိုဖိုင်ကို ဖွင့်ထားသည်။ စကားဝှက်ပြောင်းရန် သို့မဟုတ် torTalk ကို လော့ခ်ချရန် ၎င်းကို ပိတ်ပါ။
settings-passphrase-set = သတ်မှတ်ရန်…
settings-passphrase-change = ပြောင်းရန်…
settings-passphrase-old = လက်ရှိ စကားဝှက်
settings-passphrase-weak = မှန်းဆရ လွယ်သည်။ တစ်ခုနှင့်တစ်ခု မသက်ဆိုင်သော စကားလုံးအချို့ ပိုကောင်းသည်။
settings-passphrase-fair = မှန်းဆရ ခက်သည်။ နောက်ထပ် စကားလုံးတစ်လုံး ထည့်လျှင် ပိုခိုင်မာမည်။
settings-passphrase-strong = မှန်းဆရ အလွန်ခက်သည်
settings-passphrase-removing = စကားဝှက်မရှိလျှင် ဤကွန်ပျူတာရှိသူတိုင်း သင့်စကားဝိုင်းများကို ဖတ်နိုင်သည်။
settings-passphrase-remove-it = ဖယ်ရှားရန်…
settings-passphrase-show = ပြရန်
settings-passphrase-hide = ဖျောက်ရန်
settings-lock = လော့ခ်

settings-recovery-title = ပြန်လည်ရယူရေး
settings-recovery-also = ပျောက် ခိုး စာရွက် သော့ စက်အသစ်
settings-recovery-none = မပြုလုပ်ရသေးပါ။ ဒီကွန်ပျူတာ ပျောက်လျှင် သို့မဟုတ် ခိုးခံရလျှင် သင်ဖြစ်ကြောင်း အဆက်အသွယ်များကို သက်သေပြသည်။
settings-recovery-there = ပြုလုပ်ပြီးပြီ။ ပြန်လည်ရယူရေးစာရွက်ကို ဒီကွန်ပျူတာနှင့် ခွဲ၍ လုံခြုံရာတွင် သိမ်းပါ။
settings-recovery-other = အခြား torTalk ပရိုဂရမ်တစ်ခုက ဤပရိုဖိုင်ကို သုံးနေသည်။ အဲဒါကို အရင်ပိတ်ပါ။
settings-recovery-begin = ပြန်လည်ရယူရန်…
settings-recovery-group = အုပ်စု { $group } ကို ပြန်ကြည့်ပါ
settings-stolen-means = တစ်စုံတစ်ယောက်က ဒီကွန်ပျူတာကို သုံးခဲ့သည် သို့မဟုတ် သင့်ပရိုဖိုင်မိတ္တူ ရှိသဖြင့် သင့်အယောင်ဆောင်နိုင်သည်။
settings-stolen-none = ပြန်လည်ရယူရေးကုဒ် မရှိလျှင် သင်ဖြစ်ကြောင်း သက်သေမပြနိုင်ပါ။ အဆက်အသွယ် တစ်ယောက်ချင်းကို ကိုယ်တိုင် သတိပေးပြီး ပရိုဖိုင်အသစ် ပြုလုပ်ပါ။
settings-stolen-text = သော့၊ ဖိတ်စာနှင့် ပြန်လည်ရယူရေးကုဒ် အသစ် ရပါမည်။ အဆက်အသွယ်များနှင့် စကားဝိုင်းများ ကျန်ရှိမည်။ ပြန်လည်ရယူရေးစာရွက် ဖန်တီးပြီးနောက် ဆက်သွယ်ခဲ့သူများသည် သော့အသစ်သို့ အလိုအလျောက် ပြောင်းမည်။ ကုဒ်မလဲမီက သိခဲ့သူများအပါအဝင် ကျန်သူများက တောင်းဆိုချက် ရမည်။ လုံခြုံရေး ဖွင့်ထားလျှင် ထိုတောင်းဆိုချက်အတွက် ရီလေး သို့မဟုတ် နှစ်ဦးစလုံး ယုံကြည်သော ကွန်ရက် လိုအပ်သည်။ ပြန်လည်ရယူရေးစာရွက်ပေါ်က ကုဒ်ကို ထည့်ပါ။
settings-stolen-now = သော့ အစားထိုးရန်
settings-stolen-greeting = ကျွန်ုပ်၏ သော့ဟောင်း ခိုးခံရသည်။ ဒါက သော့အသစ်ပါ။
settings-stolen-sends = ပိတ်ပင်ထားသော အဆက်အသွယ်များကို အသိမပေးသဖြင့် သူတို့က သော့ဟောင်းကို ဆက်ယုံနေနိုင်သည်။ ကျန်အဆက်အသွယ်တိုင်းသည် သင့်ထံမှ ဤစာကို အချိန်ကိုက်မပါဘဲ ရမည်- “{ $text }”
settings-lost-means = အဲဒီမှာ ရှိခဲ့သော အဆက်အသွယ်များက သင့်ကို ဒီမှာ မှတ်မိမည်။

settings-relays-also = ဆာဗာ အင်တာနက်
settings-relay-wrong-onion = onion လိပ်စာ အပြည့်အစုံနှင့် port ကို https:// မပါဘဲ ထည့်ပါ
settings-relay-plain = ဤလိပ်စာကို ကုဒ်ဝှက်မထားပါ။ https:// သုံးပါ၊ သို့မဟုတ် အောက်တွင် ကုဒ်မဝှက်သောချိတ်ဆက်မှုကို ခွင့်ပြုပါ။
settings-relay-key = မှတ်ထားသော သော့ - { $key }…
settings-relay-insecure = ကုဒ်မဝှက်သောချိတ်ဆက်မှု ခွင့်ပြုထားသည်
settings-relay-open = ကုဒ်မဝှက်သောချိတ်ဆက်မှုကို ခွင့်ပြုရန်
settings-relay-open-means = ကွန်ရက်ပေါ်ရှိ အခြားသူများက ဤရီလေးကို သင်သုံးကြောင်း မြင်ရသော်လည်း သင်ရေးသည်ကို မမြင်ရပါ။
settings-relay-fill-in = ဤလိပ်စာကို အောက်တွင် ဖြည့်ရန်
settings-relay-superseded = သင်ကိုယ်တိုင် ထည့်ထားသော ရီလေးက လက်ခံပြီးသည်နှင့် အဆက်အသွယ်များသည် ၎င်းကို မသုံးတော့ပါ။
settings-relay-adopted-no-tls = ကုဒ်ဝှက်ချိတ်ဆက်မှုကို မပံ့ပိုးပါ။ လိပ်စာကို စစ်ပါ သို့မဟုတ် ရီလေးစီမံသူထံ onion လိပ်စာ တောင်းပါ။ ကုဒ်မဝှက်ဘဲ သုံးရန် ၎င်းကို http:// လိပ်စာဖြင့် ထပ်ထည့်ပါ။
settings-ways = ချိတ်ဆက်မှုများ
settings-way-onion = Tor မှတစ်ဆင့်၊ IP လိပ်စာ နှစ်ခုလုံး ဖုံးကွယ်ထားသည်
settings-way-tor = Tor ကို ဖြတ်သည်
settings-way-network = ဤကွန်ပျူတာ သို့မဟုတ် ဒေသတွင်းကွန်ရက်ပေါ်တွင်
settings-way-direct = Tor မသုံးဘဲ အင်တာနက်မှ၊ IP လိပ်စာ မြင်ရသည်
settings-way-other = တခြားလမ်းမှ
settings-way-stranger = { $name } (အဆက်အသွယ် မဟုတ်ပါ)
settings-way-other-relay = { $name } (အခြားသူ၏ ရီလေး)
settings-way-down = မချိတ်ဆက်ထားပါ။ { $way }
settings-way-none = ခွင့်ပြုထားသော လမ်းကြောင်း မရှိပါ
settings-other-ways = Tor ဆားကစ်အသစ် သုံးရန်
settings-tor-off = အခု မသုံးပါ
settings-tor-starting = ချိတ်ဆက်နေသည် · { $percent } %
settings-tor-private = ချိတ်ဆက်ထားသည်၊ torTalk က ဖွင့်ထားသည်
settings-tor-running = ချိတ်ဆက်ထားသည်၊ { $at } ရှိ Tor ဖြင့်
settings-tor-fails = ချိတ်ဆက်မထားပါ
settings-service = ရီလေးမပါသော ချိတ်ဆက်မှုများ
settings-service-up = Tor သုံးပြီး သင့် onion လိပ်စာရှိသော အဆက်အသွယ်များသည် Tor မှ ဆက်သွယ်နိုင်သည်။
settings-service-soon = မကြာမီ အဆက်အသွယ်များက သင့်ကို Tor ဖြင့် ဆက်သွယ်နိုင်မည်။
settings-service-relays = အဆက်အသွယ်များက ရီလေးဖြင့်သာ ဆက်သွယ်နိုင်သည်။ ဒီ Tor က torTalk ကို onion ဝန်ဆောင်မှု ဖွင့်ခွင့် မပြုပါ။
settings-last-error = နောက်ဆုံး အမှား
settings-networks = လက်ရှိ ကွန်ရက်များ
settings-networks-means = လုံခြုံရေး ဖွင့်ထားစဉ် သင် ယုံကြည်သော ကွန်ရက် ပေါ်တွင်သာ လူများက သင့်ကို တွေ့နိုင်ပြီး သင်ကလည်း သူတို့ကို တွေ့နိုင်သည်။ ကွန်ရက်တစ်ခုစီအောက်တွင် ရောက်တာ၏ MAC လိပ်စာ သို့မဟုတ် IP အပိုင်းအခြားကို ပြထားသည်။
settings-networks-earlier = ရောက်တာရှိသော ကွန်ရက်ကို ဆက်ယုံကြည်ထားပြီး ပြန်ချိတ်မိသောအခါ ဤနေရာတွင် ပြမည်။ IP အပိုင်းအခြားဖြင့် ပြထားသော ရောက်တာမရှိသည့် ကွန်ရက်ကိုမူ ချိတ်ဆက်မှုပြတ်သည် သို့မဟုတ် torTalk ရပ်သည်၊ သော့ခတ်သည် သို့မဟုတ် သော့ပြောင်းသည်အထိသာ ယုံကြည်သည်။
settings-trust-unknown = ရောက်တာ၏ လိပ်စာကို မသိရသေးပါ
settings-trust = { $name } ရှိ ကွန်ရက်ကို ယုံကြည်ရန်
settings-bridges = တံတားများ
settings-bridges-means = Tor ကို ပိတ်ထားသော ကွန်ရက်များအတွက် Tor သို့ ဝင်ရာလမ်းများ။ { $page } မှ ယူပြီး ဒီမှာ ကူးထည့်ပါ။
settings-bridge-wrong = ဒီထဲတွင် တံတား မရှိပါ။ တံတားတွင် 192.0.2.7:443 ကဲ့သို့ လိပ်စာ ပါသည်

settings-advanced = အဆင့်မြင့်
settings-more-means = ပေါ့တ်၊ ကွန်ရက် အင်တာဖေ့စ်များ၊ ပုံသေ IP လိပ်စာများ
settings-port = ပေါ့တ်
settings-port-any = အလိုအလျောက်
settings-port-means = torTalk သည် ပေါ့တ် { $port } တွင် နားထောင်နေသည်။
settings-port-none = torTalk သည် မည်သည့်ပို့တ်တွင်မျှ နားမထောင်ပါ။
settings-port-wrong = ပေါ့တ်သည် 1024 မှ 65535 အတွင်း ဂဏန်း ဖြစ်သည်
settings-interfaces = ကွန်ရက် အင်တာဖေ့စ် အလိုအလျောက် ရွေးရန်
settings-interfaces-on = အနီးရှိသူများအတွက် တန်နယ်နှင့် ဗာချူရယ်ကွန်ရက်များမှလွဲ၍ အားလုံးကို သုံးသည်။ ရီလေးနှင့် Tor သည် စနစ်၏ လမ်းကြောင်းကို လိုက်သည်။
settings-interfaces-off = အနီးရှိသူများကို အောက်တွင် ရွေးထားသော ကွန်ရက်များတွင်သာ ရှာသည်။ ရီလေး၊ Tor နှင့် အခြားလိပ်စာများသည် စနစ်၏ လမ်းကြောင်းကို လိုက်သည်။
settings-interface-gone = လောလောဆယ် မရှိပါ
settings-peers = လိပ်စာဖြင့် ချိတ်ဆက်ရန်
settings-peers-means = အလိုအလျောက် ရှာဖွေမှု မရသော ကွန်ရက်များအတွက်။
settings-peers-unused = သင့်ကို မည်သူမျှ မမြင်နိုင်အောင် ထားစဉ် ဤလိပ်စာများကို အသုံးမပြုပါ။
settings-peers-reveal = သင်ထည့်သော IP လိပ်စာရှိ မည်သူမဆို သူစိမ်းဖြစ်စေကာမူ သင်မည်သူဖြစ်ကြောင်း သိနိုင်သည်။
settings-peer-name-unused = အသုံးမပြုပါ။ host အမည်ကို ရှာခြင်းသည် Tor ကို ကျော်သွားမည်
settings-peer-address = လိပ်စာနှင့် ပေါ့တ်
settings-peer-wrong = ဤသို့ ရေးပါ: 192.168.1.7:45454
settings-peer-add = ထည့်ရန်
settings-peer-remove = { $address } ကို ဖယ်ရှားရန်
settings-hello = တောင်းဆိုချက် ရောက်ကြောင်း အသိပေးချက်
settings-hello-on = သင်နှင့် ချိတ်ဆက်ထားသော ပို့သူသည် တောင်းဆိုချက် ရောက်ကြောင်း မြင်ရသည်။ သင်လက်မခံမချင်း ရီလေးမှတစ်ဆင့် အတည်ပြုချက် မပို့ပါ။
settings-hello-off = သင်လက်မခံမချင်း ပို့သူ အသိပေးချက် မရပါ။ သို့သော် သင့်စက်က တောင်းဆိုချက်ကို ယူထားကြောင်း မြင်နိုင်သည်။

settings-about = torTalk အကြောင်း
settings-folder = ပရိုဖိုင်ဖိုင်တွဲ
settings-folder-show = ဖွင့်ရန်
settings-credits-own = torTalk သည် ဤလိုင်စင် တစ်ခုခုအောက်ရှိ လွတ်လပ်သော ဆော့ဖ်ဝဲ ဖြစ်သည်
settings-credits-others = ဖောင့်နှင့် အိုင်ကွန်များ
settings-credits-parts = ပြင်ပ လိုင်ဘရီများ

settings-network = ကွန်ရက် စစ်ဆေးမှု
settings-network-looking = စစ်ဆေးနေသည်…
settings-network-again = ထပ်စစ်ရန်
settings-network-relay = ရီလေး { $url } တွင် ပြဿနာရှိသည်
settings-network-add = ဖိတ်စာဖြင့် အဆက်အသွယ် ထည့်ရန်
settings-network-looked = နောက်ဆုံး စစ်ဆေးမှု ရလဒ်များ
settings-network-people = { $count ->
   *[other] { $count } ယောက်နှင့် ချိတ်ဆက်ထားသည်
}
settings-network-fine = ဒီကွန်ပျူတာနှင့် ၎င်း၏ ကွန်ရက်တွင် ပြဿနာ မတွေ့ပါ။
settings-network-nobody = အနီးနားတွင် ချိတ်ဆက်ထားသူ မရှိပါ
settings-network-alone = ပြဿနာ မတွေ့ပါ။ ဒီကွန်ရက်ပေါ်တွင် torTalk ဖွင့်သူများသည် ဖျောက်ထားခြင်း၊ ပိတ်ပင်ထားခြင်း မရှိလျှင် အလိုအလျောက် ပေါ်လာမည်။
settings-network-now = လက်ရှိ အခြေအနေ
settings-network-friends = ချိတ်ဆက်ထားသော အဆက်အသွယ်များ
settings-network-no-friend = လောလောဆယ် ဘယ်သူမှ မရှိပါ
settings-network-strangers = { $count ->
    [0] အနီးနားတွင် တခြားသူ မရှိပါ
   *[other] အနီးနားတွင် နောက်ထပ် { $count } ယောက်
}
settings-network-relays = { $all } ခုအနက် { $up } ခု ချိတ်ဆက်ထားသည်
settings-network-carried = { $count ->
    [0] တခြားသူများအတွက် ဘာမှ သယ်မထားပါ
   *[other] တခြားသူများအတွက် စာ { $count } စောင် သယ်ထားသည်
}
settings-network-waiting = ဤကွန်ပျူတာမှ ပို့ရန် စောင့်နေသည်- { $count } (မက်ဆေ့ချ်၊ ပြေစာနှင့် သော့အပ်ဒိတ်များ)။

settings-erase-means = ဤပရိုဖိုင်ကို ဤကွန်ပျူတာမှ ဖျက်မည်- သော့၊ အဆက်အသွယ်နှင့် စာများ
settings-erase-what = သင့်သော့၊ အဆက်အသွယ်၊ စာ၊ စာကြမ်းနှင့် ဤပရိုဖိုင်၏ ဆက်တင်များကို ဤကွန်ပျူတာမှ ဖျက်မည်။ ပြန်ယူ၍မရပါ။
settings-erase-forgot = စကားဝှက် မရှိဘဲ ဤပရိုဖိုင်ကို ဖွင့်၍မရပါ။ အရန်မိတ္တူရှိပါက ပယ်ဖျက်ပြီး ၎င်းကို ပြန်ယူပါ။ မရှိပါက ပရိုဖိုင်ကို ဖျက်ပြီး အစမှ ပြန်စနိုင်သည်။ ပြန်လည်ရယူရေးစာရွက် ရှိပါက ထို့နောက် ဆက်တင်တွင် “{ $lost }” ကို ရွေးပါ။
settings-erase-backups = အရန်ဖိုင်များ၊ ထုတ်ယူထားသော စကားဝိုင်းများ၊ အခြားပရိုဖိုင်များနှင့် သင်သိမ်းထားသော ဖိုင်များ၊ ဖိတ်စာများ၊ ပြန်လည်ရယူရေးကုဒ်များကို မဖျက်ပါ။
settings-erase-copy = ပြန်ယူစဉ် { $folder } သို့ ရွှေ့ထားသော ပရိုဖိုင်ကိုပါ ဖျက်မည်။
settings-erase-shared = ဤပရိုဖိုင်ကို ဖွင့်ထားသော အခြားပရိုဂရမ်ကို ရပ်မည်။
settings-erase-busy = အားလုံး ဖျက်နေသည်…
settings-erase-done = ပရိုဖိုင်ကို ဖျက်ပြီးပါပြီ။
settings-erase-gone = ပရိုဖိုင်ကို ဖျက်လိုက်ပြီ သို့မဟုတ် ရွှေ့လိုက်ပြီ။
settings-erase-foreign = ပရိုဖိုင်ကို ဖျက်ပြီးပါပြီ။ ၎င်း၏ဖိုင်တွဲရှိ torTalk မပိုင်သော ဖိုင်များကို ချန်ထားသည်။
settings-erase-linked = ပရိုဖိုင်ကို ဖျက်ပြီးသော်လည်း ဖိုင်အချို့တွင် အခြား hard link ရှိ၍ အကြောင်းအရာ ကျန်နေသည်။
