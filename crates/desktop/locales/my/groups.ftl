# The "New" dialog, and the screens of groups. Model-translated.

side-new = အသစ်
side-new-search = အဆက်အသွယ် ရှာပါ သို့မဟုတ် ဖိတ်စာ ကူးထည့်ပါ
side-new-contact-hint = သင့်ဖိတ်စာကို မျှဝေပါ သို့မဟုတ် သူ့ဖိတ်စာကို ထည့်ပါ
side-new-contacts = အဆက်အသွယ်များ
group-on = ဖွင့်
group-invite = ဖိတ်ရန်
group-edit-title = အဖွဲ့ကို ပြင်ရန်
group-chip-remove = { $name } ကို မရွေးတော့ရန်
group-link-create = လင့်ခ် ဖန်တီးရန်
group-join-seen = အဖွဲ့ဝင်များသည် သင့်အမည်နှင့် ရီလေးများကို မြင်ရမည်။
group-join-address = တစ်ဦးဦးက ရီလေးပိုင်လျှင် ထိုရီလေးက သင့် IP လိပ်စာကို မြင်နိုင်သည်။
group-mentioned = သင့်ကို ရည်ညွှန်းထားသည်
group-preview-author = { $name }:
group-delete-everyone-means = “အားလုံးအတွက် ဖျက်ရန်” သည် ဤနေရာတွင် အမှတ်အသား ချန်ထားပြီး အဖွဲ့ဝင်တိုင်း၏ torTalk ကိုလည်း ထိုသို့လုပ်ရန် တောင်းဆိုသည်။ ပြန်ပြင်၍ မရပါ။

group-member-requests = အဖွဲ့ဝင်များထံမှ အဆက်အသွယ် တောင်းဆိုချက်များ
group-member-requests-means = သင့်အဖွဲ့များ၏ အဖွဲ့ဝင်များက သင့်ထံ အဆက်အသွယ် တောင်းဆိုချက် ပို့နိုင်သည်။
group-storage = အဖွဲ့တစ်ခုအတွက် သိုလှောင်မှု ကန့်သတ်ချက် (MiB)
group-storage-total = အဖွဲ့အားလုံးအတွက် သိုလှောင်မှု ကန့်သတ်ချက် (MiB)
group-storage-means = ကန့်သတ်ချက် ရောက်လျှင် မက်ဆေ့ချ်အသစ်များကို လက်မခံပါ။
