// Copies a page's IndexedDB and localStorage as JSON, which outlives a browser's own file format.

/** Opens a document of the page's origin that does not start the app. */
function openOrigin(phone, url) {
  return phone.driver.goto(new URL("/licences.txt", url).href);
}

export async function exportStorage(phone, url) {
  await openOrigin(phone, url);
  return phone.driver.run(async () => {
    const result = (request) => new Promise((onsuccess, onerror) => Object.assign(request, { onsuccess, onerror })).then(() => request.result);
    const databases = await indexedDB.databases();
    for (const entry of databases) {
      const database = await result(indexedDB.open(entry.name));
      entry.stores = {};
      for (const name of database.objectStoreNames) {
        const store = database.transaction(name).objectStore(name);
        const [keys, values] = await Promise.all([result(store.getAllKeys()), result(store.getAll())]);
        entry.stores[name] = keys.map((key, at) => [key, values[at]]);
      }
    }
    return JSON.stringify({ databases, local: { ...localStorage } }, (_, value) => (value instanceof Uint8Array ? { base64: value.toBase64() } : value));
  });
}

export async function importStorage(phone, url, json) {
  await openOrigin(phone, url);
  await phone.driver.run(async (text) => {
    const { databases, local } = JSON.parse(text, (_, value) => (value?.base64 === undefined ? value : Uint8Array.fromBase64(value.base64)));
    Object.assign(localStorage, local);
    for (const { name, version, stores } of databases) {
      const opening = indexedDB.open(name, version);
      opening.addEventListener("upgradeneeded", () => {
        for (const [storeName, entries] of Object.entries(stores)) {
          const store = opening.result.createObjectStore(storeName);
          for (const [key, value] of entries) store.put(value, key);
        }
      });
      await new Promise((onsuccess, onerror) => Object.assign(opening, { onsuccess, onerror }));
      opening.result.close();
    }
  }, json);
}
