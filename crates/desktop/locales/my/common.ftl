# model-translated

more = နောက်ထပ်
edit-cut = ဖြတ်ရန်
edit-copy = ကူးရန်
edit-paste = ကူးထည့်ရန်
edit-select-all = အားလုံးရွေးရန်
edit-too-long = ဘာမှ မထည့်ရသေးပါ။ ဤအကွက်တွင် စာ { $limit } KiB အထိသာ ဆံ့သည်။ ပိုတိုသောအပိုင်းကို ကူးထည့်ပါ။

notify-somebody = စာအသစ် ရောက်နေသည်
tray-open = torTalk ကို ဖွင့်ရန်
tray-pause = အသိပေးချက်များ ခဏရပ်ရန်
tray-quit = torTalk မှ ထွက်ရန်

machine-invite-file = torTalk ဖိတ်စာ
machine-saved = { $file } တွင် သိမ်းပြီးပါပြီ
machine-sheet-saved = { $file } တွင် သိမ်းပြီးပါပြီ။ ဖိုင်ကို ဤကွန်ပျူတာပြင်ပသို့ ရွှေ့ပါ။
machine-sheet-copied = ကူးပြီးပါပြီ။ အခြားအက်ပ်များက ကလစ်ဘုတ်ကို ဖတ်နိုင်သဖြင့် လုံခြုံသောနေရာတွင် ယခု ကူးထည့်ပါ။
machine-no-printer = ပုံနှိပ်ရန်ဝင်းဒိုး သို့မဟုတ် PDF ကြည့်စက် မတွေ့ပါ။ စာရွက်ကို သိမ်းပါ သို့မဟုတ် ရေးမှတ်ပါ။
machine-no-browser = ဘရောက်ဇာ ဖွင့်မရပါ။ မူလဘရောက်ဇာ သတ်မှတ်ပါ သို့မဟုတ် လင့်ခ်ကို ကူးပါ။
machine-not-copied = ဒီမှာ ပုံကူးယူ၍ မရပါ။ သိမ်းဆည်းပါ
machine-no-dialog = ဖိုင်ရွေးရန်ဝင်းဒိုး မရှိပါ။ ပုံကို ကူးယူပြီး ဤနေရာတွင် ကူးထည့်ပါ။
machine-file-gone = ဒီဖိုင် မရှိတော့ပါ။
machine-file-denied = ဒီဖိုင်ကို ဖွင့်ခွင့် မရှိပါ။
machine-file-unread = ဒီဖိုင်ကို ဖတ်၍ မရပါ။
machine-file-no-picture = ဒါက PNG၊ JPEG သို့မဟုတ် WebP ပုံ မဟုတ်ပါ။
machine-file-large = ဒီပုံ အရွယ်အစား ကြီးလွန်းသည်။
machine-nothing-copied = ပုံ ကူးယူထားခြင်း မရှိပါ။
machine-camera-gone = ကင်မရာ မရှိတော့ပါ။
machine-camera-unknown = ဒီကင်မရာက ပေးသော ပုံများကို torTalk မဖတ်နိုင်ပါ။

notify-join-request = ဝင်ခွင့် တောင်းဆိုချက်အသစ်
notify-accepted = သင့်တောင်းဆိုချက်ကို လက်ခံပြီးပြီ
notify-reaction = သင့်စာကို { $emoji } ဖြင့် တုံ့ပြန်ခဲ့သည်
notify-reacted = သင့်စာကို တုံ့ပြန်ခဲ့သည်
