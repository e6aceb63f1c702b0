doctor-node-silent =
    torTalk က မတုံ့ပြန်ပါ
    ဒီကွန်ပျူတာ သို့မဟုတ် ၎င်း၏ ဒစ် အလုပ်များနေသလား ကြည့်ပါ။
doctor-node-fails =
    torTalk ၏ အခြေအနေကို မရယူနိုင်ပါ
    { $error }
doctor-node-runs = torTalk အလုပ်လုပ်နေသည်
doctor-node-older =
    torTalk ဗားရှင်းဟောင်း နောက်ခံတွင် အလုပ်လုပ်နေသဖြင့် စစ်ဆေးမှုအချို့ ကျော်ထားသည်
    ၎င်းကို ပိတ်ပြီး ဤအက်ပ်ကို ပြန်ဖွင့်ပါ။
doctor-copies = { side-elsewhere }
doctor-copies-before = { side-elsewhere-before }
doctor-store-works = မက်ဆေ့ချ်အသစ်များကို သိမ်းနိုင်သည်
doctor-store-fails =
    မက်ဆေ့ချ်အသစ်များကို သိမ်း၍ မရပါ
    { $error }
doctor-messages-readable = torTalk က သင့်မက်ဆေ့ချ်များကို ဖွင့်နိုင်သည်
doctor-messages-fail =
    torTalk က သင့်မက်ဆေ့ချ်များကို မဖွင့်နိုင်ပါ
    { $error }
doctor-folder-closed = ပရိုဖိုင်ဖိုင်တွဲကို သင်သာ ဝင်ကြည့်နိုင်သည်
doctor-folder-open =
    ဒီကွန်ပျူတာ၏ အခြားအသုံးပြုသူများ သင့်ပရိုဖိုင်ဖိုင်တွဲကို ဝင်ကြည့်နိုင်သည်
    ကန့်သတ်ရန်- chmod 700 '{ $dir }'
doctor-unprotected-copy =
    { $folder } ရှိ စကားဝိုင်း မိတ္တူဟောင်းကို စကားဝှက်မပါဘဲ ဖွင့်နိုင်သည်။
    မလိုတော့လျှင် ထိုဖိုင်တွဲကို ဖျက်ပါ။
doctor-copy-with-own-passphrase =
    { $folder } ရှိ စကားဝိုင်း မိတ္တူဟောင်းကို ထိုစဉ်က စကားဝှက်ဖြင့် ဖွင့်နိုင်သည်။
    မလိုတော့လျှင် ထိုဖိုင်တွဲကို ဖျက်ပါ။
doctor-disk-full =
    ဒီဒစ်တွင် { $free_mib } MiB သာ လွတ်နေသည်
    နေရာ အနည်းငယ် ရှင်းပါ။
doctor-disk-free = ဒီဒစ်တွင် { $free_mib } MiB လွတ်နေသည်
doctor-disk-unknown = ဒီဒစ်တွင် နေရာ ဘယ်လောက် လွတ်နေသည်ကို မသိပါ
doctor-clock-long-ago =
    နာရီက { $time } ဟု ပြနေပြီး ကြာခဲ့ပြီ ဖြစ်သည်
    မှန်အောင် ချိန်ပါ။
doctor-clock-behind-stored =
    နာရီက ဒီမှာ သိမ်းထားသည်များထက် { $off_ms } နောက်ကျနေသည်
    မှန်မမှန် ကြည့်ပါ။
doctor-clock-certificate =
    နာရီက { $time } ဟု ပြနေပြီး ထိုအတိုင်းဆိုလျှင် { $url } ၏ လက်မှတ် အကျုံးမဝင်ပါ
    မှန်အောင် ချိန်ပါ။
doctor-clock-right = နာရီက { $time } ဟု ပြနေသည်
doctor-clock-behind =
    တခြား နာရီ { $count } လုံးနှင့် ယှဉ်လျှင် ဒီနာရီက { $off_ms } နောက်ကျသည်
    မှန်အောင် ချိန်ပါ။
doctor-clock-ahead =
    တခြား နာရီ { $count } လုံးနှင့် ယှဉ်လျှင် ဒီနာရီက { $off_ms } စောနေသည်
    မှန်အောင် ချိန်ပါ။
doctor-clock-behind-one =
    နာရီက { $whose } ၏ နာရီထက် { $off_ms } နောက်ကျသည်
    မှားနေသော နာရီကို ချိန်ပါ။
doctor-clock-ahead-one =
    နာရီက { $whose } ၏ နာရီထက် { $off_ms } စောနေသည်
    မှားနေသော နာရီကို ချိန်ပါ။
doctor-clock-of-ahead =
    { $whose } ၏ နာရီက { $off_ms } စောနေသည်
    သူတို့ကို ပြောပါ၊ သို့မဟုတ် သင့်နာရီ မှန်မမှန် ကြည့်ပါ။
doctor-clock-of-behind =
    { $whose } ၏ နာရီက { $off_ms } နောက်ကျနေသည်
    သူတို့ကို ပြောပါ၊ သို့မဟုတ် သင့်နာရီ မှန်မမှန် ကြည့်ပါ။
doctor-port-open = torTalk သည် ပေါ့တ် { $port } တွင် နားထောင်နေသည်
doctor-port-free = ပေါ့တ် { $port } အားနေသည်
doctor-port-in-use = ပေါ့တ် { $port } ကို သုံးနေသဖြင့် torTalk က တခြားတစ်ခု ယူသည်
doctor-port-taken =
    တခြားပရိုဂရမ်တစ်ခုက ပေါ့တ် { $port } ကို သုံးနေသည်
    ၎င်းကို ပိတ်ပါ၊ သို့မဟုတ် ဆက်တင်များတွင် တခြားပေါ့တ် ရွေးပါ။
doctor-port-unusable =
    torTalk က ပေါ့တ် { $port } ကို မသုံးနိုင်ပါ
    ဆက်တင်များတွင် တခြားတစ်ခု ရွေးပါ။
doctor-interfaces-unknown =
    ဒီကွန်ပျူတာ၏ ကွန်ရက်များကို မမြင်ရပါ
    { $error }
doctor-interface-missing =
    ကွန်ရက် { $name } မရှိပါ
    ၎င်းကို ချိတ်ပါ၊ သို့မဟုတ် ဆက်တင်များတွင် တခြားတစ်ခု ရွေးပါ။
doctor-interfaces-used = သုံးနေသော ကွန်ရက်များ- { $names }
doctor-interfaces-none =
    ဒီကွန်ပျူတာက ဘယ်ကွန်ရက်မှ မချိတ်ထားပါ
    ကွန်ရက်တစ်ခုနှင့် ချိတ်ပါ။
doctor-interfaces-virtual =
    ဒီကွန်ပျူတာက { $names } နှင့်သာ ချိတ်ထားပြီး ၎င်းသည် tunnel သို့မဟုတ် အတုကွန်ရက် ဖြစ်၍ ချန်ထားသည်
    တခြားကွန်ရက်နှင့် ချိတ်ပါ၊ သို့မဟုတ် ဆက်တင်များတွင် ၎င်းကို ရွေးပါ။
doctor-firewall-lets = ဒီကွန်ပျူတာက မိမိကိုယ်ကို ချိတ်ဆက်နိုင်သည်
doctor-firewall-on =
    ဒီကွန်ပျူတာရှိ { $name } က ခွင့်ပြုထားသည်များကိုသာ ဝင်ခွင့်ပေးသည်
    တခြားသူများ ဝင်နိုင်ရန် ဤသည်ကို run ပါ- { $command }
doctor-firewall-blocks =
    ဒီကွန်ပျူတာ၏ firewall က ပေါ့တ် { $port } ကို ပိတ်ထားသည်
    TCP ပေါ့တ် { $port } ကို အဝင် ဖွင့်ပေးပါ။
doctor-firewall-keeps-in =
    ဒီကွန်ပျူတာ၏ firewall က { $address } သို့ ဘာမှ မထွက်စေပါ
    TCP ကို အထွက် ဖွင့်ပေးပါ။
doctor-hidden = ဘယ်သူမှ သင့်ကို မမြင်နိုင်ရန် ရွေးထားသည်
doctor-discovery-off = ရှာဖွေမှု ပိတ်ထားသည်- torTalk က ဆက်တင်ရှိ လိပ်စာများသို့သာ ချိတ်ဆက်သည်
doctor-multicast-works = လူများ အချင်းချင်း ရှာတွေ့ရန် ဒီကွန်ပျူတာပေါ်တွင် အတားအဆီး မရှိပါ
doctor-multicast-partial = { $interface } တွင် အလိုအလျောက် ရှာဖွေမှု အလုပ်လုပ်သော်လည်း လိပ်စာ { $address } မှ မလုပ်ပါ
doctor-multicast-blocked =
    ဒီကွန်ပျူတာ၏ firewall က လူများ အချင်းချင်း ရှာတွေ့ခြင်းကို တားနေသည်
    UDP ပေါ့တ် { $port } ကို အဝင်အထွက် ဖွင့်ပေးပါ။
doctor-multicast-unsent =
    { $interface } ပေါ်တွင် လူများ အချင်းချင်း အလိုလို မတွေ့နိုင်ပါ
    ဖိတ်စာဖြင့် ထည့်ပါ၊ သို့မဟုတ် ဆက်တင်များတွင် သူတို့၏ လိပ်စာများ ရေးပါ။
doctor-multicast-unheard =
    တခြားပရိုဂရမ်တစ်ခုက လူများ အချင်းချင်း ရှာတွေ့ခြင်းကို တားနေသည်
    UDP ပေါ့တ် { $port } ကို ဘယ်ပရိုဂရမ် သုံးနေသလဲ ကြည့်ပါ။
doctor-multicast-lost =
    { $address } နှင့် ချိတ်ထားသော်လည်း ဒီမှာ လူများ အချင်းချင်း အလိုလို မတွေ့နိုင်ပါ
    ဒီကွန်ရက်က တားထားသည် သို့မဟုတ် သူတို့ ပုန်းနေသည်။ ဆက်တင်များတွင် လူများ၏ လိပ်စာများ ရေးပါ။
doctor-neighbour-refuses = { $address } ကို တွေ့သော်လည်း ပေါ့တ် { $port } တွင် ချိတ်ဆက်မှု လက်မခံပါ
doctor-neighbour-blocked =
    { $address } က တုံ့ပြန်သော်လည်း ပေါ့တ် { $port } တွင် မတုံ့ပြန်ပါ- ဟိုဘက် သို့မဟုတ် ဒီဘက်က firewall က တားနေသည်
    ဟိုဘက်တွင် TCP ပေါ့တ် { $port } ကို အဝင်၊ ဒီဘက်တွင် TCP ကို အထွက် ဖွင့်ပေးပါ။
doctor-neighbours-silent =
    တွေ့သော်လည်း ဆက်သွယ်မရ- { $addresses }။ အခြားစက်များကို ဆက်သွယ်၍ ရသည်
    ထိုစက်များ၏ firewall က ချိတ်ဆက်မှုအားလုံးကို ပိတ်ထားနိုင်သည်။
doctor-neighbours-apart =
    ဒီကွန်ရက်က စက်များကို သီးခြားခွဲထားသည်၊ သို့မဟုတ် ၎င်းတို့၏ firewall က အားလုံး ပိတ်ထားသည်
    တွေ့သော်လည်း ဆက်သွယ်မရ- { $addresses }။ ဖုန်း hotspot ကဲ့သို့ အခြားကွန်ရက် သို့မဟုတ် ရီလေး သုံးပါ။
doctor-neighbours-none =
    စက် မတွေ့ပါ- အနီးနားတွင် လူမရှိပါ၊ သို့မဟုတ် ဒီကွန်ရက်က ရှာဖွေမှုကို ပိတ်ထားသည်
    ဆက်တင်များတွင် စက်၏ IP လိပ်စာကို ထည့်နိုင်သည်။
doctor-neighbours-here = တွေ့ရှိ- { $heard } · ချိတ်ဆက်ထား- { $linked }
doctor-relays-unknown = သင့်ရီလေးများ၏ အခြေအနေကို မသိပါ
doctor-safety-on = လုံခြုံရေး ဖွင့်ထားသည်- ဒေသတွင်းကွန်ရက် ပြင်ပကို ဆက်သွယ်၍ မရပါ
doctor-tor-clock-ahead =
    နာရီက { $off_ms } စောနေသည်၊ Tor က မှန်သော အချိန် လိုသည်
    မှန်အောင် ချိန်ပါ။
doctor-tor-clock-behind =
    နာရီက { $off_ms } နောက်ကျသည်၊ Tor က မှန်သော အချိန် လိုသည်
    မှန်အောင် ချိန်ပါ။
doctor-tor-clock =
    နာရီ မမှန်ပါ၊ Tor က မှန်သော အချိန် လိုသည်
    မှန်အောင် ချိန်ပါ။
doctor-tor-no-network =
    Tor သည် အင်တာနက်သို့ မရောက်နိုင်ပါ
    ဒီကွန်ပျူတာကို အင်တာနက်ရသော ကွန်ရက်တစ်ခုနှင့် ချိတ်ပါ။
doctor-tor-blocked =
    ဒီနေရာမှ Tor ကို မဆက်သွယ်နိုင်ပါ၊ ဒီကွန်ရက်က ပိတ်ထားနိုင်သည်
    { $bridges } မှ တံတားများ ယူပြီး လုံခြုံရေးတွင် ထည့်ပါ။ တံတားများ သုံးနေပြီးသားဆိုလျှင် တခြားတံတားများ စမ်းပါ။
doctor-tor-transport =
    သင့်တံတားများ လိုသော ပရိုဂရမ် မရှိပါ- { $name }
    ထည့်သွင်းပါ- { $command }
doctor-tor-transport-unknown =
    သင့်တံတားများ လိုသော ပရိုဂရမ် မရှိပါ
    { $name } အတွက် ပရိုဂရမ်ကို ထည့်သွင်းပါ။
doctor-tor-missing-here =
    Tor ထည့်သွင်းမထားပါ
    ဒီမှာ ရယူပါ- { $page }
doctor-tor-other-program =
    { $socks } ရှိ ပရိုဂရမ်သည် Tor မဟုတ်ပါ
    ၎င်းကို ပိတ်ပြီး Tor ကို ဖွင့်ပါ။
doctor-tor-silent =
    Tor က { $socks } တွင် မဖြေပါ
    ၎င်းကို ဖွင့်ပါ။
doctor-tor-system-silent =
    စနစ်၏ Tor အလုပ်မလုပ်နေပါ
    ၎င်းကို စတင်ပါ။ ဤစနစ်က torTalk ကို ကိုယ်ပိုင် Tor စတင်ခွင့် မပြုပါ။
doctor-tor-unproved =
    { $socks } ရှိ Tor ဖြင့် ဘယ်ကိုမှ မဆက်သွယ်ရသေးပါ၊ အလုပ်လုပ်မလုပ်ကိုလည်း Tor က မပြောပါ
    ရီလေးတစ်ခု ထည့်ပါ၊ သို့မဟုတ် torTalk ကို Tor ၏ ထိန်းချုပ်ပေါ့တ် သုံးခွင့်ပေးပါ။
doctor-tor-fails =
    Tor ရှေ့မဆက်နိုင်ပါ
    { $error }
doctor-tor-folder =
    အခြားပရိုဂရမ်က ဤပရိုဖိုင်၏ Tor ကို သုံးနေသည်
    ၎င်းကို ပိတ်ပါ။
doctor-tor-settings =
    ဆက်တင်များအတိုင်း Tor ကို မသုံးနိုင်ပါ
    { $error }
doctor-tor-unknown = Tor အလုပ်မလုပ်ပါ
doctor-tor-works = Tor ချိတ်ဆက်ထားသည်
doctor-tor-starting = Tor သို့ ချိတ်ဆက်နေသည်- { $percent } %
doctor-network-not-trusted =
    လုံခြုံရေး ဖွင့်ထားသဖြင့် { $interface } ပေါ်တွင် ဘယ်သူ့ကိုမှ မရှာပါ
    ဒီကွန်ရက်က သင့်ဟာ သို့မဟုတ် မိတ်ဆွေ၏ဟာ ဖြစ်လျှင် ယုံကြည်ပါ။
doctor-local-relay =
    { $url } က ဒေသတွင်း ကွန်ရက်တစ်ခုတွင် ရှိပြီး Tor က အဲဒီကို မရောက်ပါ
    ၎င်းရှိသော ကွန်ရက်ကို ယုံကြည်ပါ၊ သို့မဟုတ် အင်တာနက်ပေါ်က ရီလေးကို သုံးပါ။ ယုံကြည်ထားသော ကွန်ရက်တွင် ၎င်း၏ IP လိပ်စာကို သုံးပါ။
doctor-tor-missing =
    Tor ထည့်သွင်းမထားပါ
    ထည့်သွင်းပါ- { $command }
doctor-setting-unusable =
    ဆက်တင်တစ်ခုကို အသုံးပြု၍မရပါ
    { $error }
doctor-setting-unused =
    ဆက်တင်တစ်ခုသည် သက်ရောက်မှုမရှိပါ
    { $error }
doctor-settings-restart =
    ပြောင်းထားသော ဆက်တင်များ အသက်မဝင်သေးပါ
    အသက်ဝင်စေရန် torTalk ကို ပြန်စတင်ပါ။
doctor-settings-wrong =
    ဆက်တင်ဖိုင်တွင် အမှားရှိသည်
    { $error }

doctor-minutes = { $count } မိနစ်
doctor-hours = { $count } နာရီ
doctor-days = { $count } ရက်

doctor-relay = ရီလေးတစ်ခု
