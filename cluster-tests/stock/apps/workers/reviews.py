"""RQ's jobs. The worker imports this file again for each one."""
import rq


def count_review(book):
    rq.get_current_job().connection.hincrby("reviews", book)
