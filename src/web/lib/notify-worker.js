// Service worker that opens the page of a clicked notification. Phones show
// notifications only through a service worker. It controls no page and receives
// no push messages.
const worker = /** @type {any} */ (self);

worker.onnotificationclick = (/** @type {any} */ event) => {
	event.notification.close();
	event.waitUntil(worker.clients.openWindow(event.notification.data));
};
