// Opens the page of a notification that is clicked. Phones show notifications
// only through a service worker. This one controls no page and gets no push.
const worker = /** @type {any} */ (self);

worker.onnotificationclick = (/** @type {any} */ event) => {
	event.notification.close();
	event.waitUntil(worker.clients.openWindow(event.notification.data));
};
