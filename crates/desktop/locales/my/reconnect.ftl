# Reconnecting with a contact whom messages may not reach.

people-add-reconnect = ပြန်ချိတ်ဆက်ရန်
people-add-reconnect-text = စာများ အပြန်အလှန် မရောက်တော့လျှင် ဒါကို သုံးပါ။ လိုအပ်လျှင် ဤဖိတ်စာဖြင့် အဆက်အသွယ် တောင်းဆိုချက်အသစ် ပို့ပါမည်။
people-add-reconnect-pending = သင့်တောင်းဆိုချက်ကို လက်မခံရသေးပါ။ ဤခလုတ်က ဖိတ်စာကို သိမ်းသည်။ တောင်းဆိုချက်အသစ်ပါ သေချာပို့ရန် စာတစ်စောင် ရေးပါ။
people-add-reconnected = ဖိတ်စာကို သိမ်းပြီးပါပြီ။ လိုအပ်လျှင် torTalk က ၎င်းဖြင့် ဆက်သွယ်ပါမည်။
