# model-translated

talk-verified = { $name } ကို အတည်ပြုပြီး

talk-safety-off = လုံခြုံရေး ပိတ်ထားသည် · ရီလေးက သင့် IP ကို မြင်ရသည်
talk-safety-others = လုံခြုံရေး ပိတ်ထားသည် · အဆက်အသွယ်များ၏ ရီလေးက သင့် IP ကို မြင်နိုင်သည်
talk-safety-idle = လုံခြုံရေး ပိတ်ထားသည်
talk-safety-starting = လုံခြုံရေး ဖွင့်ထားသည် · Tor အဆင်သင့်ဖြစ်မှ ပို့မည်
talk-safety-starting-local = လုံခြုံရေး ဖွင့်ထား · Tor အသင့်မဖြစ်မီ ဒေသတွင်းကွန်ရက်သာ
talk-safety-on = လုံခြုံရေး ဖွင့်ထား · ဒေသတွင်းကွန်ရက် ပြင်ပတွင် IP လိပ်စာကို ဖုံးထားသည်
talk-safety-local = Tor ချိတ်ဆက်မထားပါ · ဒေသကွန်ရက်သာ
talk-safety-failed = Tor ချိတ်ဆက်မထားပါ · ဤကွန်ပျူတာမှ စာ မထွက်ပါ
talk-safety-turning-on = လုံခြုံရေး မဖွင့်ရသေးပါ
talk-safety-turning-off = လုံခြုံရေး ပိတ်နေသည်

talk-search = ဒီစကားဝိုင်းတွင် ရှာရန်
talk-search-above = ယခင် ရလဒ်
talk-search-below = နောက် ရလဒ်
talk-search-close = ရှာတာ ရပ်ရန်
talk-hits = { $count } ခုအနက် { $at }
talk-no-hits = ရလဒ် မရှိပါ
talk-words-only = စာလုံးသာ

talk-mark-read = ဖတ်ပြီးဟု မှတ်မည်

talk-new = အသစ်
talk-reconnect-them = { $name } နှင့် ပြန်လည်ချိတ်ဆက်ရန် တောင်းဆိုချက်
talk-reconnect-me = { $name } ထံမှ ပြန်လည်ချိတ်ဆက်ရန် တောင်းဆိုချက်
talk-said = { $name }: { $text }၊ { $time }

talk-up = { $count ->
   *[other] အပေါ်တွင် စာအသစ် { $count } စောင်
}

talk-emoji-search = အီမိုဂျီရှာရန် (အင်္ဂလိပ်လို)
talk-emoji-none = ရလဒ်မရှိပါ
talk-emoji-tone = အသားအရောင်
talk-emoji-smileys = အပြုံးများ
talk-emoji-people = လူများ
talk-emoji-nature = တိရစ္ဆာန်နှင့် သဘာဝ
talk-emoji-food = အစားအသောက်
talk-emoji-travel = ခရီးနှင့် နေရာများ
talk-emoji-activities = လှုပ်ရှားမှုများ
talk-emoji-objects = ပစ္စည်းများ
talk-emoji-symbols = သင်္ကေတများ
talk-emoji-flags = အလံများ
talk-too-long = { $count ->
   *[other] စာလုံး { $count } လုံး ပိုနေသည်
}

talk-not-sent = မပို့ရသေးပါ
talk-not-sent-long = ရှည်လွန်း၍ ပို့မရပါ

talk-no-own-relay = ရောက်ပြီးသား ဖြစ်နိုင်သည်။ သင့်တွင် အလုပ်လုပ်သော ရီလေး မရှိသဖြင့် ပြေစာနှင့် ပြန်စာများသည် အချင်းချင်း ချိတ်ဆက်ထားစဉ် သို့မဟုတ် ဘုံအဆက်အသွယ်မှတစ်ဆင့်သာ ရောက်မည်။ ဆက်တင်တွင် ရီလေးများကို စစ်ပါ။

talk-shorten = တိုအောင်ရေးပြီး ထပ်ပို့ရန်

talk-copy-marked = ရွေးထားသည်ကို ကူးယူရန်
talk-copy-link = လင့်ခ်ကို ကူးယူရန်
talk-where-short = ပို့ဆောင်မှု အသေးစိတ်

talk-link-doubt = ဒီအမည်ထဲက စာလုံးတချို့သည် တခြားစာလုံးများနှင့် တူနေနိုင်သည်။ သေချာ ကြည့်ပါ။

talk-choose = စကားဝိုင်းတစ်ခု ရွေးပါ
talk-choose-hint = သို့မဟုတ် အနီးနားက တစ်ယောက်ယောက်ကို နှုတ်ဆက်ပါ။
talk-choose-alone = သင့်စကားဝိုင်းများ ဘေးဘားတွင် ရှိသည်။
talk-empty-hint =
    ဒီကွန်ရက် ပေါ်ရှိ torTalk သုံးသူများ အလိုလို ပေါ်လာမည်။
    ကျန်သူများအတွက် ဖိတ်စာ ရှိသည်။
talk-add = အဆက်အသွယ် ထည့်ရန်
talk-empty-nearby = အနီးတွင် လူများရှိသည်
talk-empty-nearby-hint = စာရင်းမှ တစ်ဦးကို ရွေးပြီး နှုတ်ဆက်ပါ။
talk-empty-request = အဆက်အသွယ်တောင်းဆိုချက် ရှိသည်
talk-empty-request-hint = စာရင်းထိပ်တွင် ဖွင့်ပါ။
talk-empty-requests = အဆက်အသွယ်တောင်းဆိုချက်များ ရှိသည်
talk-empty-requests-hint = စာရင်းထိပ်တွင် ဖွင့်ပါ။
talk-emoji-complete = Tab ဖြင့် { $name } ထည့်ရန်
