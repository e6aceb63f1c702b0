# The texts that the desktop app and the web app share.

## Common

today = ဒီနေ့
yesterday = မနေ့က
day-and-time = { $day } { $time }
back = နောက်သို့
close = ပိတ်ရန်
cancel = မလုပ်တော့ပါ
search = ရှာရန်
settings = ဆက်တင်များ
title-unread = ({ $count }) torTalk
notify-new = စာအသစ်
notify-hello = အဆက်အသွယ် တောင်းဆိုချက်အသစ်
machine-sheet-file = torTalk ပြန်လည်ရယူရေးစာရွက်
machine-no-camera = ကင်မရာ မရှိပါ။ ပုံတစ်ပုံ ဖွင့်ပါ သို့မဟုတ် ဖိတ်စာကို ကူးထည့်ပါ
machine-camera-busy = တခြားပရိုဂရမ်တစ်ခုက ကင်မရာကို သုံးနေသည်။ ၎င်းကို ပိတ်ပြီး ထပ်ကြိုးစားပါ။
machine-camera-denied = ဒီကွန်ပျူတာက torTalk ကို ကင်မရာ သုံးခွင့် မပေးပါ။
machine-export-file = torTalk စကားဝိုင်း

## The chat list

side-add = အဆက်အသွယ် ထည့်ရန်
side-somebody = အမည်မသိသူ
side-says-hello = အဆက်အသွယ် တောင်းဆိုချက်
side-draft = မပို့ရသေးသော စာ:
side-nothing-yet = စာ မရှိသေးပါ
side-not-accepted = တောင်းဆိုချက် စောင့်ဆိုင်းဆဲ
side-unread = { $count ->
   *[other] မဖတ်ရသေးသော စာ { $count } စောင်
}
side-muted = အသံပိတ်ထားသည်
side-here = ချိတ်ဆက်ထားသည်
side-verified = အတည်ပြုပြီး
side-nearby = အနီးနား
side-say-hello = နှုတ်ဆက်ရန်
side-nobody-near = အနီးနားတွင် တခြားသူ မရှိပါ
side-hidden = သင့်ကို ဘယ်သူမှ မမြင်ရအောင် ရွေးထားသည်။ ဒါကြောင့် ဒီမှာလည်း ဘယ်သူမှ မပေါ်ပါ။
side-contacts-only = အဆက်အသွယ်များသာ သင့်ကို မြင်ရသဖြင့် အနီးရှိ အခြားသူများကို မပြပါ။
side-people = လူများ
side-messages = စာများ
side-searching = သင့်စာများထဲတွင် ရှာနေသည်
side-nothing-found = စာ မတွေ့ပါ
side-mute = အသံပိတ်ရန်
side-unmute = အသံပြန်ဖွင့်ရန်
side-block = ပိတ်ဆို့ရန်…
side-safety-details = အသေးစိတ်
side-elsewhere = သင့် torTalk ကို အခြားကွန်ပျူတာတွင်လည်း ဖွင့်ထားသည်။ စာတစ်စောင်စီသည် တစ်လုံးသို့သာ ရောက်သည်။ တစ်လုံးတွင် torTalk မှ ထွက်ပါ။ ဤသတိပေးချက် ပျောက်သည်အထိ ကျန်တစ်ခုကို ဖွင့်ထားပါ။ ထိုကွန်ပျူတာသည် သင့်ဟာမဟုတ်လျှင် ဆက်တင်များတွင် “ကျွန်ုပ်၏ သော့ ခိုးခံရသည်” ကို ရွေးပါ။
side-elsewhere-before = သင့် torTalk ကို အခြားကွန်ပျူတာတွင် သုံးခဲ့သည်၊ သို့မဟုတ် မိတ္တူအဟောင်းကို ပြန်ထားခဲ့သည်။ ကွန်ပျူတာတစ်လုံးတည်းတွင်သာ သုံးပါ။ စာတစ်စောင်စီသည် တစ်လုံးသို့သာ ရောက်သည်။
side-code-created = ပြန်လည်ရယူရေးကုဒ် အသင့်ဖြစ်ပါပြီ။ ယခင်အရန်များက ၎င်းကို လက်မခံသဖြင့် အရန်အသစ် ယူပါ။

## Conversations

talk-rename = အမည်ပြောင်းရန်
talk-unblock = ပြန်ဖွင့်ပေးရန်
talk-remove = အဆက်အသွယ်မှ ဖယ်ရှားရန်…
talk-missing = { $count ->
   *[other] ဒီစာမတိုင်ခင်က စာ { $count } စောင် မရောက်သေးပါ
}
talk-asked-them = { $name } ထံ အဆက်အသွယ် တောင်းဆိုချက်
talk-asked-me = { $name } က အဆက်အသွယ် ဖြစ်ရန် တောင်းထားသည်
talk-you = သင်
talk-nothing = { $name } နှင့် စာ မရှိသေးပါ
talk-nothing-accepted = { $name } လက်မခံရသေးပါ။ သင် ရေးထားသည်များ သူ လက်ခံသည်နှင့် ထွက်သွားမည်။
talk-down = { $count ->
    [0] နောက်ဆုံးစာသို့
   *[other] အောက်တွင် စာအသစ် { $count } စောင်
}
talk-write-to = { $name } ထံ စာရေးရန်
talk-send = ပို့ရန်
talk-emoji = အီမိုဂျီ
talk-where = ပို့ဆောင်မှု အသေးစိတ်
talk-stop = ပို့ခြင်း ပယ်ဖျက်ရန်
talk-stop-late = ရထားပြီးသူက ပို့ပေးနိုင်သေးသည်။
talk-again = ထပ်ပို့ရန်
talk-again-timer = အချိန်ကိုက် ပြောင်းသွားပြီ။ စာအသစ်သည် နောက်ကျမှ ပျောက်မည်၊ သို့မဟုတ် လုံးဝမပျောက်ပါ။
talk-forget = ဖျက်ရန်
talk-copy = ကူးယူရန်
talk-link = ဒီလင့်ခ်ကို ဖွင့်မလား။
talk-link-host = { $host } သို့ သွားမည်
talk-link-open-net = သင့်ဘရောက်ဇာက အင်တာနက်မှ ဖွင့်မည်။ အဲဒီမှာ torTalk က ဘာမှ ဖုံးကွယ်မပေးနိုင်ပါ။
talk-link-open = ဘရောက်ဇာတွင် ဖွင့်ရန်
talk-link-copy = လင့်ခ် ကူးယူရန်
talk-empty = အဆက်အသွယ် မရှိသေးပါ
talk-late = { $written } တွင် ပို့ပြီး { $came } တွင် ရောက်သည်

## Profiles and contacts

people-start-title = သင့်အမည် ဘယ်သူလဲ။
people-start-name = သင့်အမည်
people-start-go = စတင်ရန်
people-start-busy = စတင်နေသည်…
people-start-empty = သင် ဘယ်သူလဲ သိစေရန် အမည်တစ်ခု ရေးပါ။
people-name-long = ဒီအမည် ရှည်လွန်းသည်။ နည်းနည်း တိုအောင် ရေးပါ။
people-lock-title = စကားဝှက် ထည့်ပါ
people-lock-field = စကားဝှက်
people-lock-go = လော့ခ်ဖွင့်ရန်
people-lock-busy = ဖွင့်နေသည်…
people-lock-wrong = စကားဝှက် မမှန်ပါ။ Caps Lock ဖွင့်ထားသလား ကြည့်ပြီး ထပ်စမ်းပါ။
people-opening = ဖွင့်နေသည်…
people-broken-title = torTalk ဖွင့်၍ မရပါ
people-broken-again = ထပ်စမ်းရန်
people-add-title = အဆက်အသွယ် ထည့်ရန်
people-add-mine = သင့်ဖိတ်စာ
people-add-theirs = ဖိတ်စာ ထည့်ရန်
people-code-name = သင့်ဖိတ်စာ၏ QR ကုဒ်
people-code-wait = ခဏစောင့်ပါ…
people-code-copy = ဖိတ်စာ ကူးယူရန်
people-code-copied = ကူးယူပြီး
people-add-invite = သူ့ဖိတ်စာ
people-add-camera = QR ကုဒ် စကန်ဖတ်ရန်
people-add-camera-stop = ကင်မရာ ပိတ်ရန်
people-add-camera-name = ကင်မရာ မြင်ကွင်း
people-add-camera-text = သူ့ QR ကုဒ်ကို ကင်မရာရှေ့တွင် ထားပါ။
people-add-picture = ပုံ ဖွင့်ရန်
people-add-reading = ပုံကို ဖတ်နေသည်…
people-add-nothing = ဒီပုံထဲတွင် ဖိတ်စာ မရှိပါ။ အဖြူရောင်အနားအပါအဝင် QR ကုဒ် တစ်ခုလုံး ကြည်လင်သော ပုံကို သုံးပါ။
people-add-found-mine = ဒါက သင့်ကိုယ်ပိုင် ဖိတ်စာ ဖြစ်သည်။ ဒါကို တခြားသူများထံ ပို့ပြီး သူတို့ ပို့လာသည်ကို ဒီမှာ ကူးထည့်ပါ။
people-add-found-friend = ဒါက { $name } ၏ ဖိတ်စာ ဖြစ်သည်။ သင့်စာရင်းထဲတွင် ရှိပြီးသား ဖြစ်သည်။
people-add-found-added = ဒါက { $name } ၏ ဖိတ်စာ ဖြစ်သည်။ သူ့ကို သင် ထည့်ပြီးပါပြီ။
people-add-found-blocked = ဒီဖိတ်စာ ပိုင်ရှင်ကို သင် ပိတ်ဆို့ထားသည်။ ပြန်ထည့်လျှင် သူ့စာများ ပြန်ရောက်လာမည်။
people-add-name-hint = အမည်ပြောင် (မဖြည့်လည်းရ)
people-add-words-hint = မက်ဆေ့ချ် (မဖြည့်လည်းရ)
people-add-learn = သင့်အမည်နှင့် သင့်ကို ဆက်သွယ်နည်းကို သူ သိသွားမည်။
people-add-go = နှုတ်ဆက်ရန်
people-dropped-invite = ဖိတ်စာ တွေ့သည်
people-invite-none = ဒီစာသားထဲတွင် ဖိတ်စာ မရှိပါ။ ဖိတ်စာသည် “mesh:” ဖြင့် စသည်။
people-invite-typo = ဒီဖိတ်စာတွင် စာလုံးမှားနေသည်။ အစအဆုံး ပြန်ကူးယူပါ။
people-invite-made-wrongly = ဒီဖိတ်စာ မှားယွင်းနေသည်။ အသစ်တစ်ခု တောင်းပါ။
people-request-head = အဆက်အသွယ် တောင်းဆိုချက်
people-request-title = “{ $name }” က သင့်ကို အဆက်အသွယ်အဖြစ် ထည့်လိုသည်
people-request-title-nameless = အမည်မဖော်ထားသူက သင့်ကို အဆက်အသွယ်အဖြစ် ထည့်လိုသည်
people-digits = သူ့ torTalk ID သည် { $digits } ဖြင့် စသည်
people-request-accept = လက်ခံရန်
people-request-ignore = လျစ်လျူရှုရန်
people-request-block = ပိတ်ဆို့ရန်
people-request-learn = သင် လက်မခံမချင်း ဒါကို မြင်ပြီးပြီလား သူ မသိပါ။ လက်ခံပြီးလျှင် သင့်ကို ဆက်သွယ်နည်း သူ သိသွားပြီး သင့်ထံ စာရေးနိုင်မည်။
people-request-gone = ဒီတောင်းဆိုချက် မရှိတော့ပါ
people-request-blocked = ပိတ်ဆို့ထားသည်
people-hello-title = “{ $name }” အနီးနားမှာ ရှိသည်
people-hello-title-nameless = အမည်မဖော်ထားသူ တစ်ယောက် အနီးနားမှာ ရှိသည်
people-hello-learn = သင့်အမည်နှင့် သင့်ကို ဆက်သွယ်နည်းကို သူ သိသွားပြီး လက်ခံမခံ ဆုံးဖြတ်မည်။
people-verify-title = { $name } နှင့် လုံခြုံရေးနံပါတ် အတည်ပြုရန်
people-verify-text = အတူထိုင်ပြီး ဖြစ်စေ၊ ဖုန်းဆက်ပြီး ဖြစ်စေ ဒီဂဏန်းများကို အချင်းချင်း ဖတ်ပြပါ။ နှစ်ယောက်လုံး အတူတူ မြင်ရသည်။
people-verify-same = တူသည်
people-verify-differ = မတူပါ
people-verify-done = ဤလုံခြုံရေးနံပါတ်ကို အတည်ပြုပြီးပြီ။
people-differ-title = ဂဏန်းများကို ထပ်စစ်ပါ
people-differ-text = ဖတ်တာ မှားသွားခြင်းသာ ဖြစ်ဖို့ များသည်။
people-differ-then = ထပ်ပြီး မတူဘူးလား။ ဒါဆို တစ်ယောက်ယောက်တွင် တခြားသူ၏ ဖိတ်စာ ရှိနေသည်။ { $name } သာ သိသင့်သည့်အရာကို မရေးပါနှင့်။
people-differ-do = ဒီအဆက်အသွယ်ကို ပိတ်ဆို့ပါ။ ပြီးလျှင် တစ်ယောက်၏ မျက်နှာပြင်မှ တစ်ယောက် ပြန်ထည့်ကြပါ။
people-differ-block = ဒီအဆက်အသွယ်ကို ပိတ်ဆို့ရန်
people-rename-title = { $name } ကို အမည်ပြောင်းရန်
people-rename-text = ဒီအမည်ကို သင်တစ်ယောက်တည်း မြင်ရသည်။
people-rename-field = အမည်
people-rename-go = အမည်ပြောင်းရန်
people-remove-title = { $name } ကို ဖယ်ရှားမလား။
people-remove-talk = { $name } ကို ပြန်မထည့်လျှင် အချင်းချင်း စာရေး၍ မရတော့ပါ။ ပြန်ထည့်ရန် သူ တောင်းနိုင်သည်။
people-remove-waiting = မရောက်သေးသော စာများကို ပယ်ဖျက်သည်။ ရီလေး သို့မဟုတ် အဆက်အသွယ်ထံ ရောက်ပြီးသားစာများ ရောက်နိုင်သေးသည်။ အားလုံးအတွက် ဖျက်ခြင်းကို ဆက်ပို့မည်ဖြစ်၍ သင် အွန်လိုင်းရှိနေကြောင်း မြင်နိုင်သည်။
people-remove-kept = သင်တို့၏ စာများ စက်နှစ်ခုလုံးတွင် ကျန်နေမည်။ { $name } ကို ပြန်ထည့်လျှင် ဒီမှာ ပြန်တွေ့ရမည်။ ထိုအတောအတွင်း သော့ပြောင်းလျှင် ဤနေရာတွင် ပြန်မပေါ်ပါ။
people-remove-go = { $name } ကို ဖယ်ရှားရန်
people-block-title = { $name } ကို ပိတ်ဆို့မလား။
people-block-in = { $name } ရေးသမျှ သင့်ထံ မရောက်ပါ။ သင်လည်း { $name } ထံ စာရေး၍ မရပါ။
people-block-told = သူ့ကို အသိမပေးပါ။ ဒါပေမဲ့ ဘာမှ မရောက်တာကို သူ သတိထားမိနိုင်သည်။
people-block-kept = သင့်စာများ ကျန်နေမည်။ { $name } ကို အချိန်မရွေး ပြန်ဖွင့်ပေးနိုင်သည်။ အဲဒီအချိန်အထိ သူ ရေးထားသည်များ ရောက်လာနိုင်သေးသည်။
people-block-go = { $name } ကို ပိတ်ဆို့ရန်
people-sheet-title = သင့်ပြန်လည်ရယူရေးစာရွက်
people-sheet-pending = အတည်မပြုမချင်း ဘာမှ မပြောင်းလဲပါ။
people-sheet-confirm = လုံခြုံစွာ သိမ်းပြီးပြီ
contact-title = အဆက်အသွယ်အသေးစိတ်
contact-open-chat = စကားဝိုင်းဖွင့်ရန်
contact-safety-number = လုံခြုံရေးနံပါတ်
contact-verified = အတည်ပြုပြီး
contact-unverified = အတည်မပြုရသေး

## Message actions

chat-reply = ပြန်ဖြေရန်
chat-react = တုံ့ပြန်ရန်
chat-react-more = နောက်ထပ် အီမိုဂျီ
chat-edit = ပြင်ရန်
chat-forward = ထပ်ဆင့်ပို့ရန်
chat-select = ရွေးရန်
chat-more = စာဆိုင်ရာ လုပ်ဆောင်ချက်များ
chat-delete-me = ကျွန်ုပ်အတွက် ဖျက်ရန်
chat-delete-everyone = အားလုံးအတွက် ဖျက်ရန်
chat-selected = { $count } စောင် ရွေးထားသည်
chat-select-end = ရွေးချယ်မှု ပယ်ဖျက်ရန်
chat-editing = စာကို ပြင်ရန်
chat-edit-save = ပြင်ဆင်ချက် ပို့ရန်
chat-edit-cancel = ပြင်ခြင်း ပယ်ဖျက်ရန်
chat-replying = { $name } ကို ပြန်ဖြေနေသည်
chat-replying-self = ကိုယ့်စာကို ပြန်ဖြေနေသည်
chat-reply-cancel = ပြန်ဖြေခြင်း ပယ်ဖျက်ရန်
chat-quote = ကိုးကားချက်- { $quote }
chat-quote-missing = မူရင်းစာ မရနိုင်ပါ
chat-edited = ပြင်ထား · { $time }
chat-reacted = { $name } က { $emoji } ဖြင့် တုံ့ပြန်ခဲ့သည်
chat-reacted-you = သင်က { $emoji } ဖြင့် တုံ့ပြန်ခဲ့သည်
chat-forward-title = စာ { $count } စောင် ထပ်ဆင့်ပို့ရန်
chat-forward-search = အဆက်အသွယ် ရှာရန်
chat-forward-nobody = စကားဝိုင်း အနည်းဆုံး တစ်ခု ရွေးပါ။
chat-forward-to = သို့- { $names }
chat-forward-go = ထပ်ဆင့်ပို့ရန်
chat-forward-unchanged = ဖိုင်များကို ပါရှိနိုင်သော တည်နေရာဒေတာနှင့်အတူ မပြောင်းဘဲ ထပ်ဆင့်ပို့သည်။
chat-forwarded = { $names } ထံ ထပ်ဆင့်ပို့ပြီးပါပြီ
chat-delete-title = စာ { $count } စောင်ကို ဖျက်မလား။
chat-delete-everyone-means = “အားလုံးအတွက် ဖျက်ရန်” သည် ဤနေရာတွင် အမှတ်အသား ချန်ထားပြီး { $name } ၏ torTalk ကိုလည်း ထိုသို့လုပ်ရန် တောင်းဆိုသည်။ ပြန်ယူ၍မရပါ။
chat-delete-copies = လက်ခံသူများနှင့် အရန်ဖိုင်များတွင် မိတ္တူ ကျန်နိုင်သည်။
chat-timer = ပျောက်ကွယ်မည့်စာများ
chat-timer-means = ဤအချိန်ပြည့်လျှင် စာအသစ်များကို နှစ်ဖက်လုံးမှ ဖျက်မည်။ ပို့သူအတွက် ရောက်ချိန်မှ၊ လက်ခံသူအတွက် ဖတ်ချိန်မှ စတွက်သည်။ လက်ခံသူက မိတ္တူ သိမ်းထားနိုင်သေးသည်။
chat-timer-means-notes = ဤအချိန်ပြည့်လျှင် မှတ်စုအသစ်များကို ဖျက်မည်။
chat-timer-off = ပိတ်ထားသည်
chat-timer-current = ပျောက်ကွယ်မည့်စာများ- { $time }
chat-seconds = { $count } စက္ကန့်
chat-minutes = { $count } မိနစ်
chat-hours = { $count } နာရီ
chat-days = { $count } ရက်
chat-weeks = { $count } ပတ်
chat-pin = စကားဝိုင်းကို ပင်ထိုးရန်
chat-unpin = ပင်ဖြုတ်ရန်
chat-pinned = ပင်ထိုးထားသည်
chat-archive = မော်ကွန်းတင်ရန်
chat-unarchive = မော်ကွန်းမှ ထုတ်ရန်
chat-archived = မော်ကွန်း ({ $count })
chat-clear-menu = စကားဝိုင်း ရှင်းရန်…
chat-clear-title = “{ $name }” စကားဝိုင်းကို ရှင်းမလား။
chat-clear-kept = { $name } ၏ စက်နှင့် သင့်အရန်ဖိုင်များမှ ဘာမျှ မဖျက်ပါ။
chat-clear-go = စကားဝိုင်း ရှင်းရန်
chat-delete-menu = စကားဝိုင်း ဖျက်ရန်…
chat-delete-chat-title = “{ $name }” စကားဝိုင်းကို ဖျက်မလား။
chat-delete-chat-means = အဆက်အသွယ် ကျန်နေမည်။ ထပ်ရေးရန် အမည်ဖြင့် ရှာပါ။
chat-erased-here = ၎င်း၏ စာများကို ဤစက်မှ အပြီးဖျက်ပါမည်။
chat-kept-by-contact = { $name } ၏ မိတ္တူများ ကျန်နေမည်။
chat-kept-by-members = အခြားအဖွဲ့ဝင်များ၏ မိတ္တူများ ကျန်နေမည်။
chat-stays-member = သင်သည် အဖွဲ့တွင် ဆက်ရှိနေပြီး စာအသစ်များ ရပါမည်။
chat-group-forgotten = သင်သည် အဖွဲ့ဝင် မဟုတ်တော့၍ အဖွဲ့ကိုလည်း ဖယ်ရှားပါမည်။
chat-kept-in-backups = သင့်အရန်ကူးချက်များနှင့် သိမ်းထားသော ဖိုင်များ ကျန်နေမည်။
chat-delete-chat-go = စကားဝိုင်း ဖျက်ရန်
chat-export-menu = စကားဝိုင်း ထုတ်ယူရန်…
chat-export-title = စကားဝိုင်း ထုတ်ယူခြင်း
chat-export-html = ဝဘ်စာမျက်နှာ (HTML)
chat-export-text = ရိုးရိုးစာသား
chat-export-json = ဒေတာ (JSON)
chat-export-plain = ဖိုင်ကို ကုဒ်ဝှက်မထားပါ။ ရသူတိုင်း စကားဝိုင်းကို ဖတ်နိုင်သည်။
chat-export-timed = ပျောက်ကွယ်မည့်စာများ မပါဝင်ပါ။
chat-export-go = သိမ်းရန်…
chat-note-to-self = ကိုယ်ပိုင်မှတ်စု
chat-notes-empty = ဤနေရာတွင် ရေးသော မှတ်စုများကို သင့်ပရိုဖိုင်တွင် သိမ်းပြီး မည်သူ့ထံမျှ မပို့ပါ။
chat-notes-write = မှတ်စု ရေးရန်

## Reconnecting

people-add-reconnect = ပြန်ချိတ်ဆက်ရန်
people-add-reconnect-text = စာများ အပြန်အလှန် မရောက်တော့လျှင် ဒါကို သုံးပါ။ လိုအပ်လျှင် ဤဖိတ်စာဖြင့် အဆက်အသွယ် တောင်းဆိုချက်အသစ် ပို့ပါမည်။
people-add-reconnect-pending = သင့်တောင်းဆိုချက်ကို လက်မခံရသေးပါ။ ဤခလုတ်က ဖိတ်စာကို သိမ်းသည်။ တောင်းဆိုချက်အသစ်ပါ သေချာပို့ရန် စာတစ်စောင် ရေးပါ။

## Settings

settings-save = သိမ်းရန်
settings-name = သင့်အမည်
settings-name-means = လူသစ်များကို ပြသည်။ အဆက်အသွယ်များတွင် သိမ်းထားသောအမည် ကျန်ရှိမည်။
settings-invite = သင့်ဖိတ်စာကို အစားထိုးရန်
settings-invite-means = သင့်ဖိတ်စာ မဆိုင်သူများထံ ရောက်သွားပါက သုံးပါ။
settings-invite-old = ယခင်ဖိတ်စာကို သုံးသော တောင်းဆိုချက်များသည် ရီလေးမှတစ်ဆင့် သင့်ထံ မရောက်တော့ပါ။ ပုံနှိပ်ထားသော QR ကုဒ်များလည်း ပါဝင်ပြီး ပြန်ပြင်၍ မရပါ။
settings-invite-contacts = သင့်အဆက်အသွယ်များနှင့် စကားဝိုင်းများ မပြောင်းလဲပါ။
settings-invite-nearby = သင့်ကို လူတိုင်း မြင်နိုင်နေသမျှ ဒေသတွင်းကွန်ရက်ရှိသူများက တောင်းဆိုချက် ပို့နိုင်သေးသည်။
settings-invite-go = အစားထိုးရန်
settings-visible = အနီးနားတွင် ကျွန်ုပ်ကို မြင်နိုင်သူ
settings-visible-everyone = လူတိုင်း
settings-visible-contacts = အဆက်အသွယ်များ
settings-visible-nobody = ဘယ်သူမှ
settings-read = ဖတ်ပြီးကြောင်း အကြောင်းကြားချက်
settings-read-on = သင်ဖတ်ပြီးကြောင်း အဆက်အသွယ်များ မြင်ရသည်။
settings-read-off = စာရောက်ကြောင်းသာ အဆက်အသွယ်များ မြင်ရပြီး ဖတ်ပြီးကြောင်း မမြင်ရပါ။
settings-blocked = ပိတ်ဆို့ထားသူများ
settings-unblock = ပြန်ဖွင့်ပေးရန်
settings-language = ဘာသာစကား
settings-language-system = စနစ်အတိုင်း
settings-notifications = အသိပေးချက်များ
settings-passphrase = စကားဝှက်
settings-passphrase-new = စကားဝှက်အသစ်
settings-passphrase-again = စကားဝှက် အတည်ပြုပါ
settings-passphrase-differs = စကားဝှက်များ မတူပါ
settings-passphrase-lost = မေ့သွားလျှင် သင့်စကားဝိုင်းများကို ဘယ်သူမှ ပြန်ဖွင့်၍ မရတော့ပါ။
settings-passphrase-set-now = စကားဝှက် သတ်မှတ်ရန်
settings-passphrase-change-now = စကားဝှက် ပြောင်းရန်
settings-passphrase-remove = စကားဝှက် ဖယ်ရှားရန်
settings-passphrase-saved = စကားဝှက်အသစ် သတ်မှတ်ပြီးပါပြီ။ ရှိပြီးသား အရန်ဖိုင်များကို ယခင်အတိုင်း ဖွင့်နိုင်ဆဲဖြစ်သည်။
settings-passphrase-removed = စကားဝှက်ကို ဖယ်ရှားပြီးပါပြီ။
settings-lock-now = ယခု လော့ခ်ချရန်
settings-lock-means = လော့ခ်မဖွင့်မချင်း ဘာမှ မပို့၊ မလက်ခံပါ။
settings-lock-discarded = လော့ခ်ချသဖြင့် မပို့ရသေးသော ပြင်ဆင်ချက် သို့မဟုတ် ပူးတွဲဖိုင်များကို ပယ်လိုက်သည်။
settings-recovery = ပြန်လည်ရယူရေးကုဒ်
settings-recovery-earlier = ပြန်လည်ရယူရေးစာရွက်ထက် ဟောင်းသော အရန်ဖိုင်ကို ပြန်ယူခဲ့လျှင် ထိုစာရွက်ကို သိမ်းထားပါ။ လက်ရှိအဆက်အသွယ်များက ၎င်း၏ကုဒ်ကိုသာ လက်ခံသည်။
settings-recovery-make = ပြုလုပ်ရန်
settings-recovery-another = အစားထိုးရန်…
settings-recovery-another-means = ပထမကုဒ်ကို သိသော အဆက်အသွယ်များသည် တခြားကုဒ်ကို မယုံပါ။ စာရွက် ပျောက်မှသာ နောက်တစ်ခု ပြုလုပ်ပါ။ ယခုမှစ၍ ထည့်သောသူများအတွက် သုံးနိုင်သည်။
settings-recovery-another-now = ကုဒ်အသစ် ပြုလုပ်ရန်
settings-recovery-code = ပြန်လည်ရယူရေးကုဒ်
settings-recovery-address = သင့်ဖိတ်စာ
settings-recovery-wrong = အုပ်စုအားလုံးကို သင့်စာရွက်နှင့် တိုက်ကြည့်ပါ
settings-stolen = ကျွန်ုပ်၏ သော့ ခိုးခံရသည်
settings-lost = တခြားစက်တစ်ခု ပျောက်သွားသည်
settings-lost-text = ပျောက်သွားသောစက်၏ စာရွက်ပေါ်က စာကို ရိုက်ပါ။ ပြီးလျှင် အဆက်အသွယ်များကို သူတို့၏ ဖိတ်စာဖြင့် ထည့်ပါ သို့မဟုတ် တွေ့ဆုံပါ။
settings-lost-address = စာရွက်ပေါ်က ဖိတ်စာ (mesh:…)
settings-lost-now = အထောက်အထား ပြန်ရယူရန်
settings-relays = ရီလေးများ
settings-relays-none = ရီလေးများက လက်ခံသူ အွန်လိုင်းရောက်သည်အထိ စာများကို သိမ်းပေးသည်။ မထည့်ရသေးပါ။
settings-relays-means = ရီလေးများက လက်ခံသူ အွန်လိုင်းရောက်သည်အထိ စာများကို သိမ်းပေးသည်။ { $count ->
    [0] တစ်ခုမှ မချိတ်ဆက်ထားပါ။
   *[other] { $count } ခု ချိတ်ဆက်ထားသည်။
}
settings-relays-most = ရီလေး အများဆုံး လေးခု ထားနိုင်သည်။
settings-relay-address = ရီလေး၏ လိပ်စာ
settings-relay-wrong = ဤသို့ ရေးပါ: https://relay.example:8443
settings-relay-twice = ဤရီလေး ရှိပြီးသားဖြစ်သည်
settings-relay-add = ထည့်ရန်
settings-relay-remove = { $url } ကို ဖယ်ရှားရန်
settings-relay-remove-means = ဤရီလေးမှတစ်ဆင့် စာများ မရတော့ပါ။ မျှဝေပြီးသော ဖိတ်စာများ အလုပ်မလုပ်တော့ဘဲ ဖြစ်နိုင်သည်။
settings-relay-remove-now = ရီလေးကို ဖယ်ရှားရန်
settings-relay-adopted = { $how }။ ဖိတ်စာ သို့မဟုတ် လင့်ခ်တစ်ခုနှင့် ပါလာသည်။
settings-relay-of-groups = { $title } အတွက်သာ။ သင်ထွက်လျှင် ရပ်မည်။
settings-relay-keep = ကိုယ်ပိုင်ရီလေး လုပ်ရန်
settings-relay-contact = ရီလေးစီမံသူ - { $text }
settings-relay-terms = စည်းကမ်းချက်များ - { $text }
settings-version = ဗားရှင်း { $version }
settings-help = အကူအညီ
settings-help-means = လမ်းညွှန်ကို ဘရောက်ဇာတွင် ဖတ်ရန် (အင်္ဂလိပ်ဘာသာ)
settings-credits = လိုင်စင်များ
settings-erase = အားလုံး ဖျက်ရန်
settings-erase-title = အားလုံး ဖျက်မလား။
settings-erase-contacts = အဆက်အသွယ်များကို အသိမပေးပါ၊ သူတို့ထံတွင် စကားဝိုင်းမိတ္တူ ကျန်မည်။ မရောက်သေးသော စာများကို မပို့တော့ပါ။ ရီလေး သို့မဟုတ် အဆက်အသွယ်ထံ ရောက်ပြီးသောစာမှာ ရောက်သွားနိုင်သေးသည်။

## Errors

error-with-detail = { $summary } အသေးစိတ် - { $detail }
error-unexpected = အမှားတစ်ခု ဖြစ်သွားသည်။
error-not-a-contact = ဤသူသည် သင့်အဆက်အသွယ် မဟုတ်ပါ။
error-blocked = ဤအဆက်အသွယ်ကို ပိတ်ဆို့ထားသည် သို့မဟုတ် သူ့သော့ကို ပယ်ဖျက်ထားသည်။
error-text-too-long = စာ ရှည်လွန်းသည်။
error-text-empty = စာ ဗလာဖြစ်နေသည်။
error-name = ဤအမည်ကို သုံး၍ မရပါ။
error-card-outdated = ဤအဆက်အသွယ်၏ ပိုသစ်သော အချက်အလက် ရှိပြီးသားဖြစ်သည်။
error-no-message = ဤစာ မရှိတော့ပါ။
error-unreachable = ဤလိပ်စာမှ တုံ့ပြန်မှု မရှိပါ။
error-offline = torTalk သည် ကွန်ရက်မပါဘဲ အလုပ်လုပ်နေသည်။
error-no-network = ဤကွန်ရက်ကို သုံး၍ မရပါ။
error-database = စာများကို ဖတ်၍ သို့မဟုတ် သိမ်း၍ မရပါ။ ဒစ်တွင် ရေး၍ရကြောင်းနှင့် မပြည့်ကြောင်း စစ်ပါ။
error-profile-file = ဤပရိုဖိုင်၏ ဖိုင် သို့မဟုတ် ဖိုင်တွဲကို ဖတ်၍ သို့မဟုတ် ရေး၍ မရပါ။
error-settings-save = ဆက်တင်များကို သိမ်း၍ မရပါ။
error-setting = ဤဆက်တင်ကို သုံး၍ မရပါ။
error-stopping = torTalk ပိတ်နေသည်။
error-busy = torTalk နှင့် ချိတ်ဆက်ထားသော ပရိုဂရမ် များလွန်းသည်။ တစ်ခု ပိတ်ပြီး ထပ်စမ်းပါ။
error-recovery-itself = ဤပရိုဖိုင်သည် ထိုအထောက်အထား ဖြစ်ပြီးသားပါ။ အရန်မှ ပြန်ယူထားပြီး ပျောက်သွားသောစက် တစ်စုံတစ်ဦးထံ ရောက်နိုင်လျှင် “ကျွန်ုပ်၏ သော့ ခိုးခံရသည်” ကို ရွေးပါ။
error-recovery-taken = ဤပရိုဖိုင်က အခြားအထောက်အထားတစ်ခုကို ပြန်ရယူပြီးပြီ။ ဒီတစ်ခုအတွက် ပရိုဖိုင်အသစ် ပြုလုပ်ပါ။
error-not-allowed = ဤစာအတွက် မလုပ်နိုင်ပါ။ စာကို ၇ ရက်အတွင်းသာ ပြင်နိုင်၊ အားလုံးအတွက် ဖျက်နိုင်သည်။
error-unsupported = အဆက်အသွယ်၏ torTalk က ဤအရာကို ပံ့ပိုးကြောင်း မသိရပါ။ ပျောက်ကွယ်မည့်စာများ ဖွင့်ထားလျှင် ပို့ရန် ပိတ်ပါ။

## Backups

backup-title = အရန်သိမ်းခြင်း
backup-means = သင့်အထောက်အထား၊ အဆက်အသွယ်များ၊ မက်ဆေ့ချ်များ၊ ဖိုင်များနှင့် ဆက်တင်များကို ဝှက်ထားသော ဖိုင်တစ်ခုတွင် သိမ်းသည်။
backup-begin = အရန်သိမ်းရန်…
backup-passphrase = အရန်ဖိုင် စကားဝှက်
backup-now = အရန်ဖိုင် သိမ်းရန်
backup-writing = အရန်ဖိုင် ရေးနေသည်…
backup-restoring = ပြန်ယူနေသည်…
backup-restore = အရန်ဖိုင်မှ ပြန်ယူရန်
backup-restore-now = ပြန်ယူရန်
backup-restore-anyway = မည်သို့ပင်ဖြစ်စေ ပြန်ယူရန်
backup-restored = အရန်ဖိုင်ကို ပြန်ယူပြီးပါပြီ။ လွန်ခဲ့သော ၇ ရက်အတွင်း ရောက်ရှိခဲ့ပြီး မဖျက်ရသေးသည့် နောက်ပိုင်းမက်ဆေ့ချ်များကို ပြန်ပို့ရန် torTalk က အဆက်အသွယ်များကို တောင်းဆိုပါမည်။
backup-restored-undone = သင်ကိုယ်တိုင် နောက်ပိုင်း သီးသန့်ပို့ခဲ့သည်များ ပြန်မရပါ။ ပိတ်ပင်မှုများနှင့် လဲထားသော ဖိတ်စာ အပါအဝင် နောက်ပိုင်းပြောင်းလဲမှုများ ပျက်ပြယ်သွားသည်။
backup-wrong-passphrase = ဤအရန်ဖိုင်၏ စကားဝှက် မဟုတ်ပါ။
backup-not-one = ဤဖိုင်သည် torTalk အရန်ဖိုင် မဟုတ်ပါ။
backup-newer = ဤအရန်ဖိုင်အတွက် torTalk ဗားရှင်းအသစ် လိုသည်။ torTalk ကို အပ်ဒိတ်လုပ်ပါ။
backup-truncated = ဤအရန်ဖိုင် မပြည့်စုံပါ။ ဖိုင်ကို ထပ်ကူးပါ သို့မဟုတ် အခြားအရန်ဖိုင် သုံးပါ။
backup-damaged = ဤအရန်ဖိုင် ပျက်စီးနေသည်။ ဖိုင်ကို ထပ်ကူးပါ သို့မဟုတ် အခြားအရန်ဖိုင် သုံးပါ။
backup-failed = အရန်သိမ်းခြင်း သို့မဟုတ် ပြန်ယူခြင်း မအောင်မြင်ပါ။ ဘာမှ မပြောင်းလဲပါ။
backup-review = အရန်သိမ်းချိန်တွင် ဤအရာများ မရောက်သေးပါ။ ပို့လိုသည်များကို ရွေးပါ။ ကျန်သည်များကို ပယ်ဖျက်မည်။
backup-restored-timers = အဆက်အသွယ်နှင့် မချိတ်မိမချင်း ပျောက်ကွယ်မည့်စာများ၏ အချိန်သည် အရန်ဖိုင်ထဲကအတိုင်း ဖြစ်သည်။ စာမရေးမီ စစ်ပါ။
backup-lacks-files = ဤအရန်ဖိုင်တွင် ဖိုင်အချို့ ပျောက်နေ သို့မဟုတ် ပျက်နေသည်။
backup-saved-with-losses = အရန်သိမ်းပြီးသော်လည်း ပျောက် သို့မဟုတ် ပျက်နေသောဖိုင်များ မပါပါ။ ယခင်အရန်ဖိုင်များကို သိမ်းထားပါ။

## Files

files-picture = ပုံ
files-voice = အသံမက်ဆေ့ချ်
files-attach = ဖိုင် ပူးတွဲရန်
files-caption = စာတန်း ထည့်ရန်
files-preparing = ပို့ရန် ပြင်ဆင်နေသည်: { $count }
files-detach = { $file } ကို ဖယ်ရန်
files-as-file = ဖိုင်အဖြစ် ပို့ရန်
files-as-file-off = ပုံကြီးများကို ချုံ့သည်။ တည်နေရာနှင့် အခြား မက်တာဒေတာကို ဖယ်ရှားသည်။
files-as-file-mixed = { $file } အပါအဝင် ဖိုင် { $count } ခုကို တွေ့ရှိသော တည်နေရာမှလွဲ၍ မက်တာဒေတာနှင့်အတူ ပို့မည်။ အခြားပုံများကို ကြီးလျှင် ချုံ့ပြီး မက်တာဒေတာ ဖယ်ရှားမည်။
files-as-file-on = မူရင်းများကို မက်တာဒေတာနှင့်အတူ ပို့သည်။ ရိုက်ကူးသည့်နေရာ ပါနိုင်သည်။
files-too-large = { $file } သည် ကန့်သတ်ချက် { $limit } ထက် ကြီးသည်။
files-record = အသံမက်ဆေ့ချ် သွင်းရန်
files-recording = အသံသွင်းနေ { $time }
files-record-discard = အသံဖိုင် ပယ်ရန်
files-record-stop = အသံသွင်းခြင်း ရပ်ရန်
files-record-send = အသံဖိုင် ပို့ရန်
files-play = ဖွင့်ရန်
files-pause-voice = ဖွင့်ခြင်း ခဏရပ်ရန်
files-position = နေရာ: { $done } / { $total }
files-progress = { $done } / { $total }
files-download = ဒေါင်းလုဒ်
files-pause = လွှဲပြောင်းမှု ခဏရပ်ရန်
files-resume = လွှဲပြောင်းမှု ဆက်ရန်
files-retry = လွှဲပြောင်းမှု ထပ်ကြိုးစားရန်
files-cancel = လွှဲပြောင်းမှု ပယ်ဖျက်ရန်
files-save = ဒေါင်းလုဒ်များတွင် သိမ်းရန်
files-remove = ဤစက်မှ ဖယ်ရှားရန်
files-remove-go = ဖယ်ရှားရန်
files-remove-all = အားလုံး ဖယ်ရှားရန်
files-remove-title = ဤဖိုင်ကို ဤစက်မှ ဖယ်ရှားမလား။
files-remove-all-title = ဤစကားဝိုင်း၏ ဖိုင်များကို ဤစက်မှ ဖယ်ရှားမလား။
files-remove-keeps = မက်ဆေ့ချ်၊ အစမ်းပုံ၊ ဖိုင်ငယ်နှင့် သင်သိမ်းထားသော မိတ္တူများ ကျန်နေမည်။
files-remove-loses = မပြီးသေးသော လွှဲပြောင်းမှုများကို ပယ်ဖျက်မည်။ ဖယ်ရှားပြီးသောဖိုင်ကို ပြန်ဒေါင်းလုဒ်လုပ်၍ မရနိုင်ပါ။
files-view = ပုံ ကြည့်ရန်
files-preview = ပုံ၏ အစမ်းပုံ
files-viewer = ပုံကြည့်စနစ်
files-undecodable = ဤပုံကို ပြ၍မရပါ
files-previous = ယခင်ပုံ
files-next = နောက်ပုံ
files-auto-download = အလိုအလျောက် ဒေါင်းလုဒ်လုပ်ရန်
files-auto-download-means = အဆက်အသွယ်နှင့် အဖွဲ့များထံမှ: ပုံများအတွက်နှင့် ဒေသတွင်းကွန်ရက်တွင် 16 MiB၊ အခြားအတွက် 1 MiB၊ အဖွဲ့ဝင်ထံ ဆက်ပို့ရန် 128 MiB အထိ။
files-storage = သိုလှောင်မှု
files-storage-means = စကားဝိုင်းများရှိ ဖိုင်များကို ကြည့်ပြီး ဖယ်ရှားပါ။
files-storage-total = ဖိုင်များသည် { $size } နေရာယူထားသည်
files-storage-about = အခြားနေရာတွင် သိမ်းထားသော မိတ္တူများ မပါဝင်ပါ။
files-storage-line = { $size } · နေရာယူထားသော ဖိုင်: { $count }
files-error-file = ဖိုင်တစ်ခုတွင် ပြဿနာ ဖြစ်ခဲ့သည်။
files-error-no-file = ဤဖိုင်သည် ဤစက်တွင် မရှိပါ၊ သို့မဟုတ် ရွှေ့ထား သို့မဟုတ် ပြောင်းထားသည်။
files-error-too-large = ဖိုင် ကြီးလွန်းသည်။
files-error-picture = ပုံတစ်ပုံကို ပြောင်း၍မရပါ။ ဖယ်ပါ သို့မဟုတ် "ဖိုင်အဖြစ် ပို့ရန်" ကို ရွေးပါ။
files-error-no-microphone = မိုက်ခရိုဖုန်း မတွေ့ပါ။
files-error-nothing-recorded = ဘာမှ အသံမသွင်းမိပါ။
files-error-timer = ပျောက်ကွယ်မည့်စာများ၏ အချိန် ပြောင်းသွားသဖြင့် ကျန်သည်များကို မပို့ရသေးပါ။ အချိန်ကို စစ်ပြီး ထပ်ပို့ပါ။
files-error-location = ဤဖိုင်တွင် ဖယ်မရသော တည်နေရာဒေတာ ပါနိုင်သည်။ ပို့လိုပါက “ဖိုင်အဖြစ် ပို့ရန်” ကို ဖွင့်ပါ။
files-folder-unchanged = ဖိုင်တွဲထဲရှိ ဖိုင်များတွင် ဓာတ်ပုံရိုက်သည့်နေရာကဲ့သို့ အချက်အလက်များ ဆက်ပါနေမည်။
files-hidden-left = { $file } ကဲ့သို့ ဝှက်ထားသောဖိုင်များ မပါဝင်ပါ။ ထည့်မည်
files-hidden-sent = { $file } ကဲ့သို့ ဝှက်ထားသောဖိုင်များ ပါဝင်သည်။ ဖယ်မည်
files-stop-voice = ဖွင့်ခြင်းကို ရပ်မည်
files-voice-speed = အမြန်နှုန်း: { $speed }
files-open = ဖွင့်ရန်
files-open-refused = ဤဖိုင်၏ အကြောင်းအရာသည် သိထားသော စာရွက်စာတမ်း၊ ပုံ၊ အသံ သို့မဟုတ် ဗီဒီယို အမျိုးအစား မဟုတ်သဖြင့် torTalk က မဖွင့်ပါ။ ပို့သူကို ယုံကြည်မှသာ သိမ်းပါ။
files-save-all = အားလုံး သိမ်းရန်
files-tile = { $file }၊ { $count } ခုအနက် { $number }
files-media = မီဒီယာ၊ ဖိုင်နှင့် လင့်ခ်များ
files-media-pictures = မီဒီယာ
files-media-files = ဖိုင်များ
files-media-links = လင့်ခ်များ
files-media-empty = ဤစကားဝိုင်းတွင် မရှိပါ
files-show-in-chat = စကားဝိုင်းတွင် ပြရန်
files-jump-date = ရက်စွဲသို့ သွားရန်
files-edit = ဖြတ်ရန် သို့မဟုတ် ဖုံးရန်
files-edit-cover = ဖုံးရန်
files-edit-cover-means = မပို့သင့်သောအပိုင်းကို ခြယ်ဖုံးပါ။
files-edit-crop = ဖြတ်ရန်
files-edit-crop-means = ထားလိုသောအပိုင်းပေါ် ဆွဲပါ။
files-edit-brush = စုတ်တံအရွယ် ပြောင်းရန်
files-edit-undo = နောက်ပြန်ရန်
files-edit-done = ပြီးပြီ
files-avatar-choose = ပုံ ရွေးရန်
files-avatar-own = သင့်အဆက်အသွယ်များသာ မက်တာဒေတာမပါဘဲ ရရှိသည်။
files-avatar-group = အဖွဲ့ဝင်များသာ မက်တာဒေတာမပါဘဲ ရရှိသည်။
files-avatar-remove = ပုံ ဖယ်ရန်

## Phones

phones-not-built = ဝဘ်အက်ပ် မထည့်သွင်းရသေးပါ။ torTalk ပက်ကေ့ချ်ကို ထည့်ပါ သို့မဟုတ် ရင်းမြစ်ဖိုင်တွဲတွင် “cargo xtask web --install” ကို run ပါ။
contact-web = ဝဘ်စာမျက်နှာ သုံးသည်
contact-web-means = ဖွင့်ထားစဉ်သာ စာများရောက်ပြီး ၎င်းကိုပေးသူသည် စာဖတ်နိုင်သော စာမျက်နှာအတုကို ပေးနိုင်သည်။

## Without internet

offgrid-carry = လူတိုင်းအတွက် စာသယ်ပေးရန်
offgrid-carry-means = ဤအရာကို ဖွင့်ထားသော အနီးရှိ သူစိမ်းများနှင့် ကုဒ်ဝှက်စာများ ဖလှယ်ပြီး သင့်စာနှင့် သူတို့စာများ ဆက်သွားနိုင်စေသည်။ လက်ခံသူလည်း ဖွင့်ထားရမည်။ သယ်သူများ စာကို မဖတ်နိုင်ပါ၊ စာတွင် မည်သူ့အမည်မျှ မပါပါ။ သင့်ကွန်ရက်ရှိသူများက သင် စာသယ်နေကြောင်း သိနိုင်သည်။ နေရာ 70 MiB အထိ ယူပြီး သင်ပို့သော စာတိုင်းအတွက် တွက်ချက်မှု အနည်းငယ် လိုသည်။
offgrid-carry-status = သယ်ထားသည် - { $count } ({ $size })။ အနီးရှိ သယ်သူ - { $nearby }။
offgrid-carry-invisible = မည်သူမျှ မမြင်ရအောင် ထားစဉ် ဘာမှ မဖလှယ်ပါ။

## Routes

routes-last-relay = ဤသည် သင့်နောက်ဆုံး ရီလေး ဖြစ်သည်။ အဝေးရှိသူများသည် ဘုံအဆက်အသွယ်မှ သို့မဟုတ် နှစ်ဦးစလုံး အွန်လိုင်းရှိစဉ် Tor မှသာ ဆက်သွယ်နိုင်မည်။
routes-crowded = ဤကွန်ရက်တွင် လူများသဖြင့် အချို့ မပေါ်နိုင်ပါ။ သူတို့၏ ဖိတ်စာများ အလုပ်လုပ်ဆဲဖြစ်သည်။
