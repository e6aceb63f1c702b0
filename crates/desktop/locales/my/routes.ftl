# Tor invites and missing routes. Model-translated.

routes-tor = အဝေးရှိသူများအတွက် Tor သုံးရန်
routes-tor-means = ဆာဗာမလိုဘဲ စကားပြောပါ။ ရီလေး မရှိလျှင် နှစ်ဦးစလုံး တစ်ချိန်တည်း အွန်လိုင်းရှိရမည်။ ၎င်းသည် သင့်ကို မဖုံးကွယ်ပါ။ အနီးရှိသူများ သင့်ကို မြင်ရဆဲဖြစ်ပြီး Tor သုံးကြောင်း သင့်ကွန်ရက်က မြင်ရကာ သင်အွန်လိုင်းရှိချိန်ကို အဆက်အသွယ်များ မြင်ရသည်။
routes-use-tor = Tor သုံးရန်
routes-no-tor = Tor မသုံးပါ
routes-use-relay = ရီလေး ထည့်ရန်
routes-invite = အဝေးရှိသူကို ဖိတ်ရန်
routes-invite-means = ကူးပြီးပါပြီ။ ပို့ပြီး torTalk ကို ဖွင့်ထားပါ။ ၎င်းရှိသူတိုင်း သင်အွန်လိုင်းရှိချိန်ကို မြင်နိုင်သည်။
routes-invite-online = Tor မှ အွန်လိုင်းရှိသည်။ ကုန်ဆုံးချိန် { $time }
routes-invite-offline = ယခု အွန်လိုင်းမရှိပါ။ ကုန်ဆုံးချိန် { $time }
routes-open-invite = ဖွင့်ထားသော ဖိတ်စာ
routes-close-invite = ဤဖိတ်စာကို ပိတ်ရန်
routes-found = ဤဖိတ်စာသည် Tor မှ အလုပ်လုပ်သည်။ နှစ်ဦးစလုံး တစ်ချိန်တည်း အွန်လိုင်းရှိရမည်။
routes-found-expired = ဤဖိတ်စာ သက်တမ်းကုန်၍ Tor မှ အလုပ်မလုပ်တော့ပါ။ အသစ်တောင်းပါ သို့မဟုတ် သင့်ဖိတ်စာကို ပို့ပါ။
routes-last-relay = ဤသည် သင့်နောက်ဆုံး ရီလေး ဖြစ်သည်။ အဝေးရှိသူများသည် ဘုံအဆက်အသွယ်မှ သို့မဟုတ် နှစ်ဦးစလုံး အွန်လိုင်းရှိစဉ် Tor မှသာ ဆက်သွယ်နိုင်မည်။
routes-own-addresses = သင့်လိပ်စာများ
routes-crowded = ဤကွန်ရက်တွင် လူများသဖြင့် အချို့ မပေါ်နိုင်ပါ။ သူတို့၏ ဖိတ်စာများ အလုပ်လုပ်ဆဲဖြစ်သည်။
doctor-file-no-room =
    { view-file-no-room }
    { view-file-no-room-advice }
doctor-file-no-room-here =
    { view-file-no-room-here }
    { view-file-no-room-advice }
