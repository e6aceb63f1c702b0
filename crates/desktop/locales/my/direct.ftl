# Direct links through NATs.

direct-title = တိုက်ရိုက်လင့်ခ်
direct-consent = တိုက်ရိုက်လင့်ခ်ကို ခွင့်ပြုရန်
direct-reveals = { $name } သည် သင့် IP လိပ်စာနှင့် ခန့်မှန်းတည်နေရာကို မြင်ရပါမည်။
direct-never = ဘယ်တော့မှ
direct-ask = မေးရန်
direct-always = အမြဲ
direct-always-means = “အမြဲ” ကို ရွေးလျှင် torTalk သည် ဤအဆက်အသွယ်၏ တောင်းဆိုချက်များကို လက်ခံပြီး 16 MiB ထက်ကြီးသော ဖိုင် သို့မဟုတ် ဖြေကြားပြီးသော ခေါ်ဆိုမှုအတွက် လင့်ခ်ကို အလိုအလျောက် စတင်သည်။
direct-allow-once = တစ်ကြိမ် ခွင့်ပြုရန်
direct-not-now = ယခု မလုပ်ပါ
direct-decline = ဤတောင်းဆိုချက်ကို ငြင်းရန်
direct-decline-means = { $name } ကို အသိမပေးပါ။ သူ ထပ်တောင်းဆိုနိုင်သည်။
direct-connect = ချိတ်ဆက်ရန်
direct-disconnect = ဖြုတ်ရန်
direct-refused = ယခု တိုက်ရိုက်လင့်ခ် စတင်၍မရပါ။

## States

direct-idle = တိုက်ရိုက်လင့်ခ် မရှိပါ
direct-suggested = ဖိုင်ကြီးတစ်ခုသည် တိုက်ရိုက်လင့်ခ် လိုအပ်နိုင်သည် သို့မဟုတ် ၎င်းဖြင့် ပိုမြန်နိုင်သည်
direct-required = ဖိုင်တစ်ခုကို ရီလေးမှ ပို့၍မရသဖြင့် တိုက်ရိုက်လင့်ခ် လိုအပ်သည်
direct-asked = { $name } က တိုက်ရိုက်လင့်ခ် တောင်းဆိုနေသည်
direct-waiting = { $name } ၏ အဖြေကို စောင့်နေသည်
direct-connecting = ချိတ်ဆက်နေသည်…
direct-up = တိုက်ရိုက်လင့်ခ်ဖြင့် ချိတ်ဆက်ထားသည်
direct-linked = ဒေသတွင်းကွန်ရက်ကဲ့သို့ အခြားနည်းဖြင့် ချိတ်ဆက်ထားပြီးဖြစ်သည်
direct-unavailable = မရနိုင်ပါ
direct-failed = နောက်ဆုံးကြိုးစားမှု မအောင်မြင်ပါ
direct-unknown = အခြေအနေ မသိပါ

## Causes of "Not available" and of a failure

direct-reason-safety = လုံခြုံရေး ဖွင့်ထားပြီး တိုက်ရိုက်လင့်ခ်က သင့် IP လိပ်စာကို ဖော်ပြမိမည်။
direct-reason-offline = torTalk သည် ကွန်ရက်မပါဘဲ လည်ပတ်နေသည်။
direct-reason-never = သင် “ဘယ်တော့မှ” ကို ရွေးထားသည်။
direct-reason-not-accepted = သင်နှင့် { $name } အပြန်အလှန် လက်ခံထားရမည်။
direct-reason-old-version = { $name } သည် တိုက်ရိုက်လင့်ခ် မပါသော torTalk ဗားရှင်းဟောင်း သို့မဟုတ် ဝဘ်အက်ပ်ကို သုံးနေသည်။
direct-reason-no-own-relay = တိုက်ရိုက်လင့်ခ်ကို ရီလေးများမှတစ်ဆင့် ညှိနှိုင်းရပြီး သင့်တွင် အလုပ်လုပ်သော ရီလေးမရှိပါ။ ဆက်တင်တွင် ရီလေး ထည့်ပါ သို့မဟုတ် စစ်ဆေးပါ။
direct-reason-no-peer-relay = တိုက်ရိုက်လင့်ခ်ကို ရီလေးများမှတစ်ဆင့် ညှိနှိုင်းရပြီး { $name } တွင် ရီလေးမရှိပါ။
direct-reason-no-answer = { $name } အချိန်မီ မဖြေပါ။ အော့ဖ်လိုင်းဖြစ်နေခြင်း သို့မဟုတ် ငြင်းလိုက်ခြင်း ဖြစ်နိုင်သည်။
direct-reason-no-path = ကွန်ရက်နှစ်ခုကြား လမ်းကြောင်း ရှာမတွေ့ပါ။
direct-reason-busy = အခြားကြိုးစားမှုများ များလွန်းနေသည်။ ထပ်ကြိုးစားပါ။
direct-own-nat = သင့်ကွန်ရက်: { $nat }
direct-their-nat = { $name } ၏ ကွန်ရက်: { $nat }
direct-nat-none = အများသုံးလိပ်စာ၊ NAT မရှိ
direct-nat-cone = cone NAT၊ များသောအားဖြင့် တိုက်ရိုက်လင့်ခ် ရသည်
direct-nat-symmetric = symmetric NAT၊ တိုက်ရိုက်လင့်ခ်ကို မကြာခဏ တားဆီးသည်
direct-nat-no-response = STUN ဆာဗာ မဖြေသဖြင့် UDP ပိတ်ထားပုံရသည်
direct-nat-no-server = မသိရပါ၊ STUN ဆာဗာ မရှိ သို့မဟုတ် သီးသန့်လိပ်စာကိုသာ မြင်သောကြောင့်
direct-nat-unknown = အမျိုးအစားမသိသော NAT

## A contact's request, in the chat list and in a notification

direct-preview-lead = တောင်းဆိုချက်:
direct-preview = တိုက်ရိုက်လင့်ခ်
direct-asks = တိုက်ရိုက်လင့်ခ် တောင်းဆိုနေသည်
direct-asks-anonymous = အဆက်အသွယ်တစ်ဦးက တိုက်ရိုက်လင့်ခ် တောင်းဆိုနေသည်
