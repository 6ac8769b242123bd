SELECT 'the critical section';
