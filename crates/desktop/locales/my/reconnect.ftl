# Contacts whom messages may not reach. The first line is the cause, the second the remedy.

people-add-reconnect = ပြန်ချိတ်ဆက်ရန်
people-add-reconnect-text = စာများ အပြန်အလှန် မရောက်တော့လျှင် ဒါကို သုံးပါ။ လိုအပ်လျှင် ဤဖိတ်စာဖြင့် အဆက်အသွယ် တောင်းဆိုချက်အသစ် ပို့ပါမည်။
people-add-reconnect-pending = သင့်တောင်းဆိုချက်ကို လက်မခံရသေးပါ။ ဤခလုတ်က ဖိတ်စာကို သိမ်းသည်။ တောင်းဆိုချက်အသစ်ပါ သေချာပို့ရန် စာတစ်စောင် ရေးပါ။
people-add-reconnected = ဖိတ်စာကို သိမ်းပြီးပါပြီ။ လိုအပ်လျှင် torTalk က ၎င်းဖြင့် ဆက်သွယ်ပါမည်။

doctor-contact-key-disowned =
    { view-contact-key-disowned }
    { view-contact-key-disowned-advice }
doctor-contact-unproved =
    { view-contact-unproved }
    { view-contact-unproved-advice }
doctor-contact-not-accepted =
    { view-contact-not-accepted }
    { view-contact-not-accepted-advice }
doctor-contact-no-relay =
    { $name } ၏ ရီလေး တစ်ခုမျှ သုံး၍မရပါ။ အကြောင်းရင်းကို အဆက်အသွယ် စာမျက်နှာတွင် ကြည့်ပါ။
    အပြီးပိတ်သွားလျှင် “အဆက်အသွယ် ထည့်ရန်” တွင် ဖိတ်စာအသစ်များ လဲလှယ်ပါ။
doctor-contact-no-onion =
    { view-contact-no-onion }
    torTalk ကို အပ်ဒိတ်လုပ်ခိုင်းပြီး နှစ်ဦးစလုံး ယုံကြည်သော ကွန်ရက်တွင် တစ်ကြိမ် ချိတ်ဆက်ပါ။ သို့မဟုတ် ရီလေးထည့်ပြီး ဖိတ်စာအသစ် ပို့ခိုင်းပါ။
doctor-contact-unconfirmed =
    { view-contact-unconfirmed }
    သူ အွန်လိုင်းရှိခဲ့လျှင် “အဆက်အသွယ် ထည့်ရန်” တွင် ဖိတ်စာအသစ်များ လဲလှယ်ပါ။ လုံခြုံရေး ဖွင့်ထားလျှင် ရီလေး သို့မဟုတ် နှစ်ဦးစလုံး ယုံကြည်သော ကွန်ရက် လိုအပ်သည်။
doctor-contact-no-key =
    { view-contact-no-key }
    ဤကွန်ပျူတာ၏ နာရီကို အရင်စစ်ပါ။ သူ အွန်လိုင်းရှိခဲ့လျှင် “အဆက်အသွယ် ထည့်ရန်” တွင် ဖိတ်စာအသစ်များ လဲလှယ်ပါ။
doctor-contact-unanswered =
    { view-contact-unanswered }
    သူ အွန်လိုင်းရှိခဲ့လျှင် “အဆက်အသွယ် ထည့်ရန်” တွင် ဖိတ်စာအသစ်များ လဲလှယ်ပါ။
