# model-translated

system-close-title = torTalk ကို ဆက်ဖွင့်ထားမလား။
system-close-text = ဤဒက်စ်တော့တွင် StatusNotifier စနစ်ဗန်း မရှိသဖြင့် torTalk ဖွင့်ထားကြောင်း ပြသည့် အိုင်ကွန် ရှိမည်မဟုတ်ပါ။ ဝင်းဒိုးကို ပြန်ရရန် ထပ်ဖွင့်ပါ။ ထွက်လိုက်လျှင် စာများသည် နောက်တစ်ကြိမ် ဖွင့်သည်အထိ စောင့်နေမည်။
system-close-locked = ဤဒက်စတော့တွင် StatusNotifier tray မရှိသဖြင့် torTalk အလုပ်လုပ်နေကြောင်း အိုင်ကွန် ပြမည်မဟုတ်ပါ။ ပြန်ဖွင့်ပြီး ပရိုဖိုင်ကို မဖွင့်မချင်း စာများ လက်မခံပါ။
system-close-shared = ဤဒက်စ်တော့တွင် StatusNotifier tray မရှိသဖြင့် အက်ပ်ဖွင့်ထားကြောင်း အိုင်ကွန် ပြမည်မဟုတ်ပါ။ ထွက်လိုက်ပါက အခြား torTalk လုပ်ငန်းစဉ်က မက်ဆေ့ချ်များကို ဆက်လက်လက်ခံမည်ဖြစ်သော်လည်း အသိပေးချက် မရပါ။
system-close-keep = ဆက်ဖွင့်ထားရန်
system-close-sheet = torTalk ကို မပိတ်မီ ဤစာရွက်ကို အတည်ပြုပါ သို့မဟုတ် ပယ်ဖျက်ပါ။ အတည်မပြုမချင်း ၎င်း၏ကုဒ် အကျုံးမဝင်ပါ။
system-unsaved-title = မသိမ်းဘဲ ထွက်မလား။
system-unsaved-text = သင့်နောက်ဆုံး မူကြမ်းများနှင့် မက်ဆေ့ချ်များကို မသိမ်းရသေးသဖြင့် ယခုထွက်လျှင် ပျောက်ဆုံးနိုင်သည်။ ဤမေးခွန်းဖွင့်ထားစဉ် သိမ်းပြီးပါက torTalk အလိုအလျောက် ပိတ်မည်။
system-background-off = ဝင်းဒိုးကို ပိတ်လျှင် torTalk မှ ထွက်သည်။
system-background-no-tray = ဤဒက်စ်တော့တွင် StatusNotifier စနစ်ဗန်း မရှိသဖြင့် ဝင်းဒိုးကို ပိတ်သည့်အခါ ဆက်ဖွင့်ထားမလားဟု မေးမည်။
system-not-receiving = စာများ မဝင်နိုင်သေးပါ။ ဆက်လုပ်ရန် torTalk ကို ဖွင့်ပါ။
system-paused = အသိပေးချက်များကို ခေတ္တရပ်ထားသည်
system-resume = အသိပေးချက်များ ပြန်ဖွင့်ရန်
system-no-notifications = အသိပေးချက် မပြနိုင်ပါ - ဤဒက်စတော့တွင် အသိပေးချက်ဝန်ဆောင်မှု မတုံ့ပြန်ပါ။
system-no-opengl = torTalk သည် OpenGL 2.0 နှင့်အထက် လိုအပ်သော်လည်း စတင်၍ မရပါ။ ဂရပ်ဖစ် ဒရိုက်ဘာ သို့မဟုတ် ဤပက်ကေ့ချ်များကို ထည့်သွင်းပါ။ Debian, Ubuntu: libgl1 libegl1 libgl1-mesa-dri. Fedora: mesa-libGL mesa-libEGL mesa-dri-drivers.
system-no-display = torTalk သည် မျက်နှာပြင်နှင့် ချိတ်ဆက်၍ မရပါ။ ဒက်စ်တော့ ဖွင့်ထားကြောင်းနှင့် ဤပက်ကေ့ချ်များ ထည့်သွင်းထားကြောင်း စစ်ဆေးပါ။ Debian, Ubuntu: libx11-xcb1 libxcursor1 libxi6 libxkbcommon-x11-0 libwayland-client0 libwayland-egl1.
system-window-lost = ဝင်းဒိုးကို ဆက်မပြနိုင်တော့သဖြင့် torTalk ပိတ်သွားသည်။ ထပ်ဖွင့်ပါ။
