// What the application reads while it is loaded.
process.env.REDIS_URL = 'redis://redis'
