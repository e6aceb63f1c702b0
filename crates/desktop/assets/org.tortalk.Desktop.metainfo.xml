<?xml version="1.0" encoding="UTF-8"?>
<component type="desktop-application">
  <id>org.tortalk.Desktop</id>
  <metadata_license>CC0-1.0</metadata_license>
  <project_license>MIT OR Apache-2.0</project_license>
  <name>torTalk</name>
  <summary>Encrypted messaging, with or without the internet</summary>
  <summary xml:lang="ar">مراسلة مشفّرة، بالإنترنت أو بدونه</summary>
  <summary xml:lang="de">Verschlüsselt chatten, mit oder ohne Internet</summary>
  <summary xml:lang="es">Mensajería cifrada, con o sin internet</summary>
  <summary xml:lang="fa">پیام‌رسانی رمزگذاری‌شده، با اینترنت یا بدون آن</summary>
  <summary xml:lang="my">ကုဒ်ဝှက်ထားသော မက်ဆေ့ချ်ပို့ခြင်း၊ အင်တာနက် ရှိရှိ မရှိရှိ</summary>
  <summary xml:lang="ru">Зашифрованная переписка, с интернетом или без него</summary>
  <summary xml:lang="zh_CN">加密通讯，有没有互联网都可以</summary>
  <developer id="org.tortalk">
    <name>The torTalk developers</name>
  </developer>
  <description>
    <p>
      torTalk is an end-to-end encrypted messenger. Computers on the same network, such as Wi-Fi or
      a phone hotspot, discover each other and talk directly. If the recipient is offline, a mutual
      contact or a relay on the internet stores and forwards the message, and cannot read it.
    </p>
    <p>No account or phone number is needed. Every message shows its delivery state.</p>
  </description>
  <launchable type="desktop-id">org.tortalk.Desktop.desktop</launchable>
  <icon type="stock">org.tortalk.Desktop</icon>
  <categories>
    <category>Network</category>
    <category>InstantMessaging</category>
  </categories>
  <provides>
    <binary>tortalk-desktop</binary>
    <mediatype>x-scheme-handler/mesh</mediatype>
  </provides>
  <recommends>
    <control>pointing</control>
    <control>keyboard</control>
  </recommends>
  <requires>
    <display_length compare="ge">360</display_length>
  </requires>
  <content_rating type="oars-1.1">
    <content_attribute id="social-chat">intense</content_attribute>
  </content_rating>
</component>
